/**
 * JMH benchmarks of the core and the node. They are compiled with the tests and run manually as described in
 * {@code docs/benchmarks.md}.
 */
@NullMarked
package dev.ariadne.raft.bench;

import org.jspecify.annotations.NullMarked;
