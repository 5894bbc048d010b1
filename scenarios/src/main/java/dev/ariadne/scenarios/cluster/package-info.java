/** Runs the production Raft node and key-value store on the simulated network and disks. */
@NullMarked
package dev.ariadne.scenarios.cluster;

import org.jspecify.annotations.NullMarked;
