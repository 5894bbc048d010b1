package dev.ariadne.kvstore.host;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import java.util.Map;
import java.util.TreeMap;

/**
 * Drops messages that a later message to the same node makes redundant. Only the node loop may use this class.
 *
 * <p>A leader creates a heartbeat for every read, but the response to the last heartbeat of a loop iteration confirms
 * all earlier reads. A hundred concurrent reads therefore need no more messages than one. A message that only carries a
 * new commit index is delayed briefly, because the next entries also carry that index.
 */
final class CoalescingOutbox implements Outbox {
    /**
     * How long a message that only carries a commit index is delayed. Under load, the leader sends new entries within
     * this time, even to a follower that {@link PacingOutbox} paces.
     */
    static final long COMMIT_NANOS_MAX = PacingOutbox.INTERVAL_NANOS;

    private final Outbox out;

    /** The last heartbeat of this iteration to each node. */
    private final Map<NodeId, Heartbeat> heartbeats = new TreeMap<>();

    /**
     * For each node, the last {@code AppendEntries} message that has no entries. It is removed if entries are later
     * sent to that node.
     */
    private final Map<NodeId, AppendEntries> commits = new TreeMap<>();

    /** The time since which {@link #commits} has been non-empty, or {@code Long.MAX_VALUE} if it is empty. */
    private long waitingSince = Long.MAX_VALUE;

    /** Whether a commit index has been delayed since the last check in {@link #wake}. */
    private boolean isBusy;

    /**
     * The time of the next check in {@link #wake}. Under a steady stream of puts, the checks run periodically even if
     * no message is delayed. Otherwise each put would have to wake the loop's thread to set a timer.
     */
    private long nextWake = Long.MAX_VALUE;

    CoalescingOutbox(Outbox out) {
        this.out = out;
    }

    @Override
    public void send(Message message) {
        if (message instanceof Heartbeat heartbeat) {
            heartbeats.put(heartbeat.to(), heartbeat);
        } else if (message instanceof AppendEntries append && append.entries().isEmpty()) {
            commits.put(append.to(), append);
        } else {
            if (message instanceof AppendEntries) {
                commits.remove(message.to());
            }
            out.send(message);
        }
    }

    /**
     * Sends the heartbeats, and starts the delay for messages that only carry a commit index. Call this at the end of
     * each loop iteration.
     */
    void flush(long now) {
        sendAll(heartbeats);
        if (commits.isEmpty()) {
            waitingSince = Long.MAX_VALUE;
        } else if (waitingSince == Long.MAX_VALUE) {
            waitingSince = now;
            isBusy = true;
            nextWake = Math.min(nextWake, now + COMMIT_NANOS_MAX);
        }
    }

    /** Sends the messages that only carry a commit index, once their delay has expired. */
    void wake(long now) {
        if (now < nextWake) {
            return;
        }
        if (waitingSince <= now - COMMIT_NANOS_MAX) {
            sendAll(commits);
            waitingSince = Long.MAX_VALUE;
        }
        if (waitingSince < Long.MAX_VALUE) {
            nextWake = waitingSince + COMMIT_NANOS_MAX;
        } else {
            nextWake = isBusy ? now + COMMIT_NANOS_MAX : Long.MAX_VALUE;
        }
        isBusy = false;
    }

    /** Returns the time at which {@link #wake} must next be called, or {@code Long.MAX_VALUE} if no call is needed. */
    long nextWake() {
        return nextWake;
    }

    private void sendAll(Map<NodeId, ? extends Message> held) {
        if (!held.isEmpty()) {
            held.values().forEach(out::send);
            held.clear();
        }
    }
}
