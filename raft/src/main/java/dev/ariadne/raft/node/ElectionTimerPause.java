package dev.ariadne.raft.node;

import dev.ariadne.raft.core.HardState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the election timer of a node without a leader, while another campaign would only do harm.
 *
 * <p>An election needs two syncs in sequence: the candidate's vote and the voter's. If they take longer than the
 * election timeout, every candidate gives up before its votes arrive, and the cluster never has a leader. A node whose
 * own vote is slow to sync therefore assumes that the other disks are slow too, and waits for them. If only its own
 * disk is slow, the pause lets a healthier node win.
 */
final class ElectionTimerPause {
    /** A shorter sync is normal jitter, which the randomized timeouts absorb. */
    private static final long SLOW_NANOS_MIN = 250_000_000;

    /** The longest pause after a sync, in election timeouts. It bounds the cost of a single stall. */
    private static final int TIMEOUTS_MAX = 10;

    private final int electionTicks;
    private final long slowTicks;
    private final long hungTicks;

    /** The latest hard state that changed the term or the vote. */
    private HardState vote;

    /** The tick at which {@link #vote} was passed to the storage worker, or -1 if it is durable. */
    private long writingSince = -1;

    private long ticks;
    private long pausedUntil;

    ElectionTimerPause(RaftNodeConfig config, HardState recovered) {
        electionTicks = config.electionTicks();
        slowTicks = Math.max(electionTicks / 4, SLOW_NANOS_MIN / config.tickNanos());
        hungTicks = config.diskTimeoutNanos() / config.tickNanos();
        vote = recovered;
    }

    /** Records the hard state of a write that was passed to the storage worker. */
    void writing(@Nullable HardState state) {
        if (state != null && !isLatestVote(state)) {
            vote = state;
            writingSince = writingSince < 0 ? ticks : writingSince;
        }
    }

    /** Records the hard state of a durable write. */
    void written(@Nullable HardState state) {
        if (state != null && writingSince >= 0 && isLatestVote(state)) {
            long took = ticks - writingSince;
            writingSince = -1;
            if (took > slowTicks && took < hungTicks) { // a hang says nothing about the other disks
                pauseFor(Math.min(took + took / 2, (long) TIMEOUTS_MAX * electionTicks));
            }
        }
    }

    private boolean isLatestVote(HardState state) {
        return state.term() == vote.term() && Objects.equals(state.vote(), vote.vote());
    }

    /** Pauses the timer for the given number of ticks, or until this node knows a leader. */
    void pauseFor(long pauseTicks) {
        pausedUntil = Math.max(pausedUntil, ticks + pauseTicks);
    }

    /** Advances by one tick, and returns whether the core must skip that tick. */
    boolean tick(boolean hasLeader) {
        ticks++;
        if (hasLeader) {
            pausedUntil = 0;
            return false;
        }
        // A restarted node ignores vote requests for one election timeout, which a pause must not extend.
        return ticks > electionTicks
                && (ticks <= pausedUntil || (writingSince >= 0 && ticks - writingSince > slowTicks));
    }
}
