package dev.ariadne.raft.node;

import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.ReadState;

/**
 * Measures whether a node keeps up with the cluster, by requesting a read index periodically.
 *
 * <p>Ordinary messages do not show that. A heartbeat caps the commit index at the end of the follower's log, and the
 * commit index in an append is as old as the queue in which that message has waited.
 */
final class LeaderCommitTracker {
    /** Each request costs a round of heartbeats. A longer interval would hide a lag for longer. */
    private static final long INTERVAL_NANOS_MIN = 500_000_000;

    /** A node may lag by this many intervals, so that one lost request does not change its readiness. */
    private static final int INTERVALS_MAX = 3;

    private final RawNode raw;
    private final PendingReads requests;
    private final long intervalNanos;

    private long requestedAt;
    private long requestedTerm;
    private long respondedTerm;

    /** The time of the latest request whose read index has been applied. */
    private long currentAt = Long.MIN_VALUE;

    private long leaderCommit;

    /** Creates a tracker whose requests have their times as their IDs. */
    LeaderCommitTracker(RawNode raw, PendingReads requests, RaftNodeConfig config) {
        this.raw = raw;
        this.requests = requests;
        intervalNanos = Math.max(INTERVAL_NANOS_MIN, config.electionTicks() * config.tickNanos() / 2);
    }

    void requestIfDue(long now) {
        if (raw.leader() == null || (requestedTerm == raw.term() && now - requestedAt < intervalNanos)) {
            return;
        }
        // A leader queues all requests until it has committed an entry, which a full disk can prevent indefinitely.
        boolean mayBeQueued =
                requestedTerm == raw.term() && respondedTerm != raw.term() && raw.termAt(raw.commit()) != raw.term();
        requestedAt = now;
        requestedTerm = raw.term();
        takeApplied();
        requests.dropIf(at -> isOutdated(at, now));
        if (!mayBeQueued) {
            raw.readIndex(requests.context(now));
        }
    }

    void answered(ReadState response) {
        if (requests.answered(response)) {
            respondedTerm = raw.term();
            committed(response.index());
        }
    }

    /** Records that a leader has committed the given index. */
    void committed(long index) {
        leaderCommit = Math.max(leaderCommit, index);
    }

    long leaderCommit() {
        return Math.max(leaderCommit, raw.commit());
    }

    boolean isCaughtUp(long now) {
        takeApplied();
        return raw.leader() != null && !isOutdated(currentAt, now);
    }

    private boolean isOutdated(long at, long now) {
        return at < now - INTERVALS_MAX * intervalNanos;
    }

    private void takeApplied() {
        requests.take(raw.applied()).forEach(at -> currentAt = Math.max(currentAt, at));
    }
}
