/** Runs the production Raft node and key-value store on the simulated network and disks. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cluster;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
