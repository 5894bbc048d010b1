/**
 * Runs the store's node, or a service on {@code Replica}, with the proportions of production, and checks its service level.
 *
 * <p>A run has a continuous {@link dev.ariadne.scenarios.production.Load}, optionally a burst of ordinary faults, and then a few situations, one
 * after another. Each {@link dev.ariadne.scenarios.production.Situation} names the overlaps under which its checks hold, and
 * {@code Interference} injects one of them. A {@code Theme} lists the situations of one seed.
 * Data stays small, so that seeds are cheap; low bandwidths and snapshot thresholds create the proportions instead. Both programs serve
 * the same HTTP routes and read the same settings, so the clients and the operator need not distinguish them.
 *
 * <p>The history of all clients must be linearizable. Scans, failed conditions and backups are reads in that history. These checks
 * apply in addition:
 *
 * <ul>
 *   <li>Signals: readiness, status, metrics, watches and the log agree with the {@code Truth}. A node has 4.5 s to notice that it is behind or
 *       cut off. At the end, no alarm, pending request or temporary file remains.
 *   <li>Administration and NextStep: a request changes the members exactly as its response says, and leaves a working quorum. A rejection
 *       names a next step.
 *   <li>Identifiers: revisions and session IDs never repeat after restores, and a client of an earlier cluster gets no wrong result.
 *   <li>ClientIsolation: a correct client can write while another client misbehaves.
 *   <li>AutomaticHandover: if equally sick nodes hand the leadership over, {@code HandoverComparison} repeats the run without the handover.
 *       The handover may delay the clients or a new node by at most 1.5 s.
 * </ul>
 *
 * <p>A varied load has four further checks:
 *
 * <ul>
 *   <li>Availability: if a client can reach a node in a working quorum, an operation with a sufficient deadline succeeds. The class
 *       {@code Availability} defines both terms.
 *   <li>Deadline: a Java operation ends by its deadline, and a running node ends a plain request within its timeout.
 *   <li>Revisions: all writes, watches, stale reads, bursts and backups fit one sequence of changes, which has no rejected write.
 *   <li>Reply: a condition or an invalid request gets exactly its documented status. A client with a wrong setting gets the cause.
 * </ul>
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.production;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
