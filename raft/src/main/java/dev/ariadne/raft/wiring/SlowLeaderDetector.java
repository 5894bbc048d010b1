package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * Decides from a leader's {@link LeaderDelays} whether its disk, or its links and processor, have been slow for long
 * enough to replace it. Each suspicion is a score that slow measurements raise and fast ones lower, so that a single
 * outlier causes no election. The times are absolute, because the jitter of disks and schedulers does not shrink with a
 * shorter tick.
 */
final class SlowLeaderDetector {
    /** The score at which the disk counts as slow. */
    private static final long DISK_SCORE_NANOS = SECONDS.toNanos(3);

    /** A disk is slow if it needs twice the time of the followers' commit, plus this margin. */
    private static final long DISK_MARGIN_NANOS = MILLISECONDS.toNanos(10);

    /** Limits the weight of one slow write, because all disks may be slow and only differ in their phase. */
    private static final long WRITE_WEIGHT_NANOS_MAX = DISK_SCORE_NANOS / 5;

    /** A disk is stalled if it needs this many times the followers' commit, plus ten margins. */
    private static final int STALL_FACTOR = 8;

    /** A stall scores this many times faster than time passes, so a single stall of under a second suffices. */
    private static final int STALL_WEIGHT = 5;

    /** The score at which the heartbeats count as slow. */
    private static final long HEARTBEAT_SCORE_NANOS = SECONDS.toNanos(2);

    /** A shorter round trip is normal for a busy node. */
    private static final long HEARTBEAT_MARGIN_NANOS = MILLISECONDS.toNanos(50);

    private final long tickNanos;

    private long diskScore;
    private long heartbeatScore;

    /** The average of the recent slow round trips. */
    private long slowHeartbeatNanos;

    /**
     * The round trip of the slow leader that this node has replaced, until this node has done better. If the load has
     * made both leaders slow, a further transfer would not help either.
     */
    private long predecessorNanos;

    /** The time for which this node has been faster than its predecessor, without interruption. */
    private long fasterNanos;

    /** @param predecessorNanos the round trip of the slow leader that this node has replaced, or zero */
    SlowLeaderDetector(long tickNanos, long predecessorNanos) {
        this.tickNanos = tickNanos;
        this.predecessorNanos = predecessorNanos;
    }

    /** Scores the state of the timed entry at a tick. */
    void add(LeaderDelays.Write write) {
        long weight = Math.min(Math.max(write.durableNanos(), tickNanos), WRITE_WEIGHT_NANOS_MAX);
        if (write.durableNanos() > STALL_FACTOR * write.commitNanos() + 10 * DISK_MARGIN_NANOS) {
            diskScore += STALL_WEIGHT * tickNanos;
        } else if (write.isComplete()) {
            boolean isSlow = write.durableNanos() > 2 * write.commitNanos() + DISK_MARGIN_NANOS;
            diskScore = Math.max(0, diskScore + (isSlow ? weight : -2 * weight));
        }
    }

    /** Scores the time that a request would have needed at a tick to get the leader's attention and reach a quorum. */
    void addRoundTrip(long nanos) {
        if (nanos > Math.max(HEARTBEAT_MARGIN_NANOS, 2 * predecessorNanos)) {
            slowHeartbeatNanos += heartbeatScore == 0 ? nanos - slowHeartbeatNanos : (nanos - slowHeartbeatNanos) / 4;
            heartbeatScore = Math.min(heartbeatScore + tickNanos, HEARTBEAT_SCORE_NANOS);
        } else {
            heartbeatScore = Math.max(0, heartbeatScore - tickNanos);
        }
        fasterNanos = nanos < predecessorNanos / 2 ? fasterNanos + tickNanos : 0;
        if (fasterNanos >= HEARTBEAT_SCORE_NANOS) {
            predecessorNanos = 0;
        }
    }

    /** Whether recent round trips were slow, even if not for long enough. */
    boolean hasSlowRoundTrips() {
        return heartbeatScore > 0;
    }

    /** Returns whether the disk is slow. After a positive result, the score starts again at zero. */
    boolean takeSlowDisk() {
        boolean isSlow = diskScore >= DISK_SCORE_NANOS;
        diskScore = isSlow ? 0 : diskScore;
        return isSlow;
    }

    /** Like {@link #takeSlowDisk}, for the round trips. Returns their average if they are slow, and otherwise zero. */
    long takeSlowRoundTrip() {
        boolean isSlow = heartbeatScore >= HEARTBEAT_SCORE_NANOS;
        heartbeatScore = isSlow ? 0 : heartbeatScore;
        return isSlow ? slowHeartbeatNanos : 0;
    }
}
