/**
 * Simulates unmodified ZooKeeper ensembles. ZooKeeper is not on our class path; {@link
 * dev.ariadne.scenarios.zookeeper.Release} downloads it.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.zookeeper;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
