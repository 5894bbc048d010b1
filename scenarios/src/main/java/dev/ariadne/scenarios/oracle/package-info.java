/**
 * Oracles that check the invariants of Raft and of the store during a simulated run. They see all nodes at once, and
 * inspect disks and messages directly instead of trusting a node's own view of them.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.oracle;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
