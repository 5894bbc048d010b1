package dev.ariadne.kvstore.host;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import java.util.Map;
import java.util.TreeMap;

/**
 * Leaves out what a later message to the same node says as well. A leader makes a heartbeat for every read, and the answer to the last of a
 * turn confirms all reads before it; so a hundred reads that came together cost as many messages as one. A new commit index by itself waits a
 * moment for entries, which bring it along. For the node's loop alone.
 */
final class CoalescingOutbox implements Outbox {
    /** How long a commit index waits: under load entries leave by then, even those for a follower that is paced. */
    static final long COMMIT_NANOS_MAX = PacingOutbox.INTERVAL_NANOS;

    private final Outbox out;

    /** The last of this turn to each node. */
    private final Map<NodeId, Heartbeat> heartbeats = new TreeMap<>();

    /** The last to each node that has no entries, unless some have gone there since. */
    private final Map<NodeId, AppendEntries> commits = new TreeMap<>();

    /** Since when there are {@link #commits}; {@code Long.MAX_VALUE} if there are none. */
    private long waitingSince = Long.MAX_VALUE;

    /** Whether any came since {@link #wake} last looked for them. */
    private boolean isBusy;

    /**
     * When {@link #wake} looks for them again. While put follows put it does so at intervals, whether or not any wait just then: otherwise
     * each put would have to wake the loop's thread.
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

    /** At the end of a turn. */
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

    /** Sends what has waited for long enough. */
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

    /** When {@link #wake} has something to do; {@code Long.MAX_VALUE} for never. */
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
