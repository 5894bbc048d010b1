/**
 * The command {@code bugs}, which plants known bugs in a copy of the sources and checks that the oracles find them.
 *
 * <p>A patch without a {@code kind:} line is a bug. The kinds {@code benign}, {@code leak} and {@code harness} have the subfolders {@code
 * benign}, {@code leaks} and {@code harness}. The default scenario is {@code swarm}.
 *
 * <p>The line {@code row:} has the catalogue number of a bug that is known from other implementations, such as {@code RC-06}. Its prefix
 * gives the area: EL elections, PV PreVote and CheckQuorum, RC replication and commit, LC log conflicts, SN snapshots, MC membership, RD
 * reads and leases, LT leadership transfer, FC flow control, WD write-ahead log, SF snapshot files, AP applying entries, CL clients, TR
 * transport, DT determinism, BN benign changes, CK the simulator.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab.planted;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
