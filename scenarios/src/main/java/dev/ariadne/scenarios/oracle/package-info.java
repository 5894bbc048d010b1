/**
 * Oracles that check the invariants of Raft and of the store during a simulated run. They see all nodes at once, and
 * inspect disks and messages directly instead of trusting a node's own view of them.
 *
 * <p>The liveness check excuses two cases, which the statistics count. In <em>stuck without check quorum</em>, CheckQuorum is off, and a
 * faulty leader cannot replicate to a quorum. In <em>slow leaders</em>, a slowed leader still commits and serves clients, but some requests
 * time out.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.oracle;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
