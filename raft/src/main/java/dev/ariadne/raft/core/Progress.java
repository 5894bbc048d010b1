package dev.ariadne.raft.core;

import static com.google.common.base.Verify.verify;

import dev.ariadne.raft.core.RaftConfig.Limits;

/**
 * The leader's view of one follower's log, and its flow control state (§5.3; etcd's probe, replicate and snapshot
 * states).
 */
final class Progress {
    private final Inflights inflights;
    private ProgressState state = ProgressState.PROBE;

    /**
     * The logs are known to match up to this index. It never decreases within a term. Invariant: {@code match < next}.
     */
    private long match;

    /** The index of the next entry to send. */
    private long next;

    /**
     * Whether the leader must wait for a response before it sends more, because a probe is in flight or the window is
     * full.
     */
    private boolean paused;

    /** The last index of the snapshot in state {@link ProgressState#SNAPSHOT}, otherwise zero. */
    private long pendingSnapshot;

    /**
     * The highest commit index sent to the follower. The follower can commit only the entries that it has been sent,
     * which end at {@code next - 1}.
     */
    private long sentCommit;

    /** Whether entries or the commit index are scheduled for sending, subject to flow control. */
    private boolean due;

    /** Whether the follower has responded since the last quorum check. */
    private boolean active;

    Progress(long match, long next, Limits limits) {
        this.match = match;
        this.next = next;
        inflights = new Inflights(limits.inflightMessages(), limits.inflightBytes());
    }

    long match() {
        return match;
    }

    long next() {
        return next;
    }

    ProgressState state() {
        return state;
    }

    boolean isActive() {
        return active;
    }

    void setActive(boolean heard) {
        active = heard;
    }

    void setDue() {
        due = true;
    }

    boolean takeDue() {
        boolean was = due;
        due = false;
        return was;
    }

    ProgressView view() {
        return new ProgressView(
                state, match, next, isPaused(), pendingSnapshot, active, inflights.count(), inflights.isFull());
    }

    private void become(ProgressState newState) {
        state = newState;
        paused = false;
        pendingSnapshot = 0;
        inflights.clear();
    }

    void becomeProbe() {
        long sent = pendingSnapshot;
        become(ProgressState.PROBE);
        next = Math.max(match, sent) + 1;
        sentCommit = Math.min(sentCommit, next - 1);
    }

    void becomeReplicate() {
        become(ProgressState.REPLICATE);
        next = match + 1;
    }

    void becomeSnapshot(long snapshotIndex) {
        become(ProgressState.SNAPSHOT);
        pendingSnapshot = snapshotIndex;
        next = snapshotIndex + 1;
        sentCommit = snapshotIndex;
    }

    /** Records that the snapshot transfer failed, so the follower has none of the snapshot. */
    void snapshotFailed() {
        pendingSnapshot = 0;
    }

    boolean isPaused() {
        return paused || state == ProgressState.SNAPSHOT;
    }

    /**
     * Whether a message may carry entries. With a full window, only an empty message is sent, to detect lost messages.
     */
    boolean admitsEntries() {
        return state != ProgressState.REPLICATE || !inflights.isFull();
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
    }

    /** Records a sent message with {@code count} entries and a total payload of {@code bytes}. */
    void sent(int count, long bytes, long commit) {
        verify(state != ProgressState.SNAPSHOT, "sent entries while a snapshot is on its way");
        if (state == ProgressState.REPLICATE) {
            if (count > 0) {
                next += count;
                inflights.add(next - 1, bytes);
            }
            paused = inflights.isFull();
        } else if (count > 0) {
            paused = true;
        }
        sentCommit = commit;
    }

    void sentCommit(long commit) {
        sentCommit = commit;
    }

    /** Whether sending this commit index would let the follower commit more entries. */
    boolean canUseCommit(long commit) {
        return commit > sentCommit && sentCommit < next - 1;
    }

    /** Records that the follower's log matches up to {@code index}. Returns whether the match index advanced. */
    boolean acknowledged(long index) {
        if (index <= match) {
            return false;
        }
        match = index;
        next = Math.max(next, index + 1);
        paused = false;
        return true;
    }

    /** Frees the in-flight messages that are covered by an acknowledgement up to {@code index}. */
    void free(long index) {
        inflights.freeUpTo(index);
    }

    /**
     * Handles the follower's rejection of an append at index {@code rejected}. {@code hint} is the follower's
     * suggestion for the last index that may match. Returns false if the rejection is stale, in which case
     * {@link #next} does not change.
     */
    boolean rejected(long rejected, long hint) {
        if (state == ProgressState.REPLICATE) {
            if (rejected <= match) {
                return false;
            }
            next = match + 1;
        } else {
            if (next - 1 != rejected) {
                return false;
            }
            next = Math.max(Math.min(rejected, hint + 1), match + 1);
            paused = false;
        }
        sentCommit = Math.min(sentCommit, next - 1);
        return true;
    }
}
