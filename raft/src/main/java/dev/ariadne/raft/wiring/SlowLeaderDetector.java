package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Slowness;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Computes from a leader's {@link LeaderDelays} how long its disk, or its links and processor, have been slow.
 * Each suspicion is a score that slow measurements raise and fast ones lower, so that a single
 * outlier causes no election. The times are absolute, because the jitter of disks and schedulers does not shrink with a
 * shorter tick.
 */
final class SlowLeaderDetector {
    /** A shorter write is never a stall. */
    static final long STALL_NANOS_MIN = MILLISECONDS.toNanos(100);

    /** A disk is slow if it needs twice the time of the followers' commit, plus this margin. */
    private static final long DISK_MARGIN_NANOS = MILLISECONDS.toNanos(10);

    /** Limits the weight of one slow write, because all disks may be slow and only differ in their phase. */
    private static final long WRITE_WEIGHT_NANOS_MAX = MILLISECONDS.toNanos(600);

    /** A disk is stalled if it needs this many times the followers' commit, plus {@link #STALL_NANOS_MIN}. */
    private static final int STALL_FACTOR = 8;

    /** Stalls fade with this time constant. A longer time compares rarer stalls, but notices a change later. */
    private static final long STALL_MEMORY_NANOS = SECONDS.toNanos(30);

    /** Limits the time for which slow round trips are remembered. It exceeds the time that any leader tolerates. */
    private static final long HEARTBEAT_SCORE_NANOS_MAX = SECONDS.toNanos(5);

    /** The time after which a faster leader forgets its predecessor. */
    private static final long FASTER_NANOS_MIN = SECONDS.toNanos(2);

    /** A shorter round trip is normal for a busy node. */
    private static final long HEARTBEAT_MARGIN_NANOS = MILLISECONDS.toNanos(50);

    private final long tickNanos;

    /** The recent time for which each follower's disk was stalled. The next field has the leader's time. */
    private final Map<NodeId, Long> followerStalls = new TreeMap<>();

    private long ownStalls;

    private long diskScore;
    private long heartbeatScore;

    /** The age of the timed entry while it is neither complete nor stalled. */
    private long unscoredNanos;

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

    /** Advances the record of stalls by one tick, during which the disks of the given followers were stalled. */
    void tick(List<NodeId> stalled) {
        ownStalls = faded(ownStalls);
        followerStalls.replaceAll((follower, nanos) -> faded(nanos));
        stalled.forEach(follower -> followerStalls.merge(follower, tickNanos, Long::sum));
    }

    private long faded(long nanos) {
        return nanos - nanos / Math.max(1, STALL_MEMORY_NANOS / tickNanos);
    }

    /** Scores the state of the timed entry at a tick, and returns whether that write counts as slow. */
    boolean add(LeaderDelays.Write write) {
        if (write.durableNanos() > STALL_FACTOR * write.commitNanos() + STALL_NANOS_MIN) {
            // The ticks before the write counted as stalled were slow too.
            diskScore += tickNanos + unscoredNanos;
            unscoredNanos = 0;
            ownStalls += tickNanos;
            return true;
        } else if (!write.isComplete()) {
            unscoredNanos = Math.min(write.durableNanos(), WRITE_WEIGHT_NANOS_MAX);
            return false;
        }
        unscoredNanos = 0;
        long weight = Math.min(Math.max(write.durableNanos(), tickNanos), WRITE_WEIGHT_NANOS_MAX);
        boolean isSlow = write.durableNanos() > 2 * write.commitNanos() + DISK_MARGIN_NANOS;
        diskScore = Math.max(0, diskScore + (isSlow ? weight : -2 * weight));
        return isSlow;
    }

    /** Scores the time that a request would have needed at a tick to get the leader's attention and reach a quorum. */
    void addRoundTrip(long nanos) {
        if (nanos > Math.max(HEARTBEAT_MARGIN_NANOS, 2 * predecessorNanos)) {
            slowHeartbeatNanos += heartbeatScore == 0 ? nanos - slowHeartbeatNanos : (nanos - slowHeartbeatNanos) / 4;
            heartbeatScore = Math.min(heartbeatScore + tickNanos, HEARTBEAT_SCORE_NANOS_MAX);
        } else {
            heartbeatScore = Math.max(0, heartbeatScore - tickNanos);
        }
        fasterNanos = nanos < predecessorNanos / 2 ? fasterNanos + tickNanos : 0;
        if (fasterNanos >= FASTER_NANOS_MIN) {
            predecessorNanos = 0;
        }
    }

    /** Returns the score for {@link Slowness#DISK}. */
    long slowDiskNanos() {
        return diskScore;
    }

    /** Returns the score for {@link Slowness#STALLS}: the excess of the leader's stalls over twice the successor's. */
    long excessStallNanos(NodeId successor) {
        return ownStalls - 2 * followerStalls.getOrDefault(successor, 0L);
    }

    /** Returns the score for {@link Slowness#ROUND_TRIPS}. */
    long slowRoundTripsNanos() {
        return heartbeatScore;
    }

    /** Returns the average of the slow round trips, and starts their score again at zero. */
    long takeSlowRoundTrip() {
        heartbeatScore = 0;
        return slowHeartbeatNanos;
    }
}
