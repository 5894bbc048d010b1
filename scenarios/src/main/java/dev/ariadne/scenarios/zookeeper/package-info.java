/**
 * Simulates unmodified ZooKeeper ensembles. ZooKeeper is not on our class path; {@link
 * dev.ariadne.scenarios.zookeeper.Release} downloads it.
 */
@NullMarked
package dev.ariadne.scenarios.zookeeper;

import org.jspecify.annotations.NullMarked;
