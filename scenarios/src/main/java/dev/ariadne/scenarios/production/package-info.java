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
 *
 * <h2>Situations</h2>
 *
 * <p>In a plan, a situation is one {@code operator} line. The situations run in order after the plan's faults. They are grouped into seven
 * themes, through which consecutive seeds cycle.
 *
 * <ul>
 *   <li>{@code slow}: The disks, links or processors of a minority or of all nodes are slow, but stay below the timeouts.
 *   <li>{@code catch-up}: A follower needs a snapshot or the log over a narrow link. A crash or a reset may interrupt the transfer.
 *   <li>{@code large-command}: One value occupies the links for longer than an election timeout.
 *   <li>{@code handover}: The operator transfers the leadership, or removes or stops the leader.
 *   <li>{@code failover}: The leader loses its links in one or both directions while requests are pending.
 *   <li>{@code wrong-directory}: A node restarts with an empty directory or an old copy.
 *   <li>{@code migrate}: The operator replaces or moves all members, and restarts them with the same arguments.
 *   <li>{@code restore}: A new cluster starts from a backup, or from the only survivor's directory. A node of the old cluster may return, and a
 *       backup may be restored again.
 *   <li>{@code careless}: The operator sends random membership requests with wrong IDs and addresses, often while a node is unavailable.
 *       Requests overlap, and copies arrive late.
 *   <li>{@code outage}: Nodes are cut off or paused, or their disks hang, until every node must have noticed.
 *   <li>{@code filling-disk}: A snapshot no longer fits, and then the log fills the disk. A node may restart before the operator frees space.
 *   <li>{@code rolling-restart}: The operator restarts each node as soon as the previous one is ready.
 *   <li>{@code partial-restart}: Only a bare majority returns after all nodes have stopped.
 *   <li>{@code rogue-client}: A client with a wrong clock uses a new session for each request.
 *   <li>{@code slow-commit}: Every sync takes more than a second, and writes through any node must still succeed.
 *   <li>{@code backup}: Every member produces a backup, which must contain the latest write. A restore must reject a corrupt backup and an
 *       existing directory.
 *   <li>{@code relocate}: A node of a restored cluster moves several times. It must start, and must not advise a new cluster.
 *   <li>{@code learner}: A learner joins, moves, is promoted, leads and is removed. It must not count for a quorum before its promotion.
 *   <li>{@code bad-starts}: A node must refuse to start with a corrupt snapshot or log, without its log, or with an old or foreign directory.
 *   <li>{@code vanishing-files}: The directory or the log of a running node is deleted. The node must stop and log the reason.
 *   <li>{@code dead-connections}: Clients abandon their watches, and connections between two nodes silently drop all packets.
 *   <li>{@code divergence}: A node of the store runs with another {@code --sessions}, and must stop when its data differs.
 *   <li>{@code format}: A request raises the store's format while a member is down. The operator may hold the format first.
 *   <li>{@code quota}: The store reaches the quota of one member, and the leader changes.
 *   <li>{@code power-loss}: All working nodes lose power just after a write. Every theme ends with this situation.
 *   <li>{@code stalls}: All nodes stall briefly in turn, while a new node may be catching up.
 *   <li>{@code client-burst}: One client of the store starts more puts than the cluster has sessions.
 *   <li>{@code blocked-forwarding}: A follower of the store cannot reach the client ports of the other nodes.
 * </ul>
 *
 * <p>The optional parameter {@code during} makes a situation overlap with other trouble, as in {@code during=follower-behind}:
 *
 * <ul>
 *   <li>{@code follower-down}, {@code follower-cut-off}: One follower is unavailable.
 *   <li>{@code follower-behind}, {@code follower-slow-disk}: One follower's incoming messages or syncs take 400 ms.
 *   <li>{@code follower-crashing}: One follower loses power repeatedly.
 *   <li>{@code resets}: Connections between the members are reset about once per second.
 *   <li>{@code leader-faults}: The leader crashes, pauses or is cut off just after a request of the operator.
 * </ul>
 *
 * <p>An overlap relaxes none of a situation's checks, so a written plan must choose an overlap under which the guarantees still apply. For
 * example, a failover may overlap with an unavailable follower only in a cluster of five.
 *
 * <h2>Knobs</h2>
 *
 * <p>Writers put values at a fixed pace. Readers send all other kinds of requests in a random order, so that each kind meets the faults.
 *
 * <ul>
 *   <li>{@code requests plain}: The readers send only simple gets and updates. This is the default in a written plan.
 *   <li>{@code requests varied}: The readers also send conditions, repeated updates in sessions, scans, watches, batches, downloads and invalid
 *       requests, with chunks, pipelining and values of up to 34 kB. On {@code Replica}, they also take snapshots and backups, send bursts, and
 *       block in callbacks.
 *   <li>{@code requests java}: One reader uses the store's Java clients, with partial and outdated member lists, silent servers, bursts,
 *       blocking callbacks, interrupts and wrong credentials.
 *   <li>{@code security tokens}: The store requires tokens, and a separate one for administration. The default is {@code none}.
 *   <li>{@code security tls}: The nodes and the store's clients also use TLS.
 *   <li>{@code monitor on}: Turns on the continuous checks of readiness and metrics, which a written plan otherwise lacks.
 * </ul>
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.production;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
