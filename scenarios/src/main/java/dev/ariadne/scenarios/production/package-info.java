/**
 * Runs the store's node, or a service on {@code Replica}, with the proportions of production, and checks its service level.
 *
 * <p>A run has a continuous {@link dev.ariadne.scenarios.production.Load}, optionally a burst of ordinary faults, and then a few situations, one
 * after another. Each {@link dev.ariadne.scenarios.production.Situation} names the overlaps under which its checks hold, and
 * {@code Interference} injects one of them. A {@code Theme} lists the situations of one seed.
 * Data stays small, so that seeds are cheap; low bandwidths and snapshot thresholds create the proportions instead. Both programs serve
 * the same HTTP routes and read the same settings, so the clients and the operator need not distinguish them.
 *
 * <p>Four oracles check the operation of a cluster. {@code Signals} compares the responses to the {@code Monitor} with the {@code Truth}, and
 * {@code Administration} checks the requests of the {@code CarelessOperator}. {@code Identifiers} keeps clients across restores, and
 * {@code HandoverComparison} repeats a run without the automatic handover.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.production;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
