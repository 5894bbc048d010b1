/**
 * The replicated state machine: a sorted map, and the client sessions that deduplicate retries (§6.3 of the Raft
 * dissertation).
 *
 * <p>The state is immutable, so taking a snapshot only copies a reference. The expensive work happens later, when the
 * snapshot is written.
 *
 * <p>The sessions differ from the dissertation in two ways. A session has at most one outstanding operation, so it
 * stores only one result. Sessions are evicted in least-recently-used order instead of expiring, because replicas share
 * a log but not a clock.
 *
 * <p>A revision is the index of a log entry. It therefore needs no separate counter, increases with every change, and
 * is the same on every replica.
 */
@NullMarked
package dev.ariadne.kvstore.machine;

import org.jspecify.annotations.NullMarked;
