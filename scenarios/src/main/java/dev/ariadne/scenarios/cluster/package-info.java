/** Runs the production Raft node and key-value store on the simulated network and disks. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cluster;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
