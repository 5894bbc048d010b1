package dev.ariadne.kvstore.host;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends entries at once to the fastest followers that make a quorum with the leader, and to the other voters at intervals, joined into one
 * message. No commit waits for those, and they are spared most of their messages and syncs. One that acknowledges an entry first all the
 * same is among the fastest from then on, so a follower that stalls holds commits up for one interval at most.
 *
 * <p>To Raft this is a network that delays messages. For the node's loop alone.
 */
final class PacingOutbox implements Outbox {
    /** Between two messages with entries to a follower that is not needed. Entries that come further apart never wait. */
    static final long INTERVAL_NANOS = 4_000_000;

    /** Of the entries in a joined message: so many are worth a sync, and a follower that catches up is not slowed down. */
    static final long BYTES_MAX = 64 << 10;

    private final Outbox out;
    private final LongSupplier clock;

    /** The other voters: who has acknowledged most comes first, and of equals who did so earlier. Empty while nothing is paced. */
    private final List<Follower> followers = new ArrayList<>();

    /** Those that {@link #followers} are of. */
    private long term;

    private Configuration configuration = Configuration.EMPTY;

    PacingOutbox(Outbox out, LongSupplier clock) {
        this.out = out;
        this.clock = clock;
    }

    /** Begins anew if term or membership have changed. Nothing is paced while there are two sets of voters. */
    void follow(NodeId self, long newTerm, Configuration members) {
        if (newTerm == term && members.equals(configuration)) {
            return;
        }
        followers.forEach(Follower::release);
        followers.clear();
        term = newTerm;
        configuration = members;
        if (!members.isJoint()) {
            members.voters().stream().filter(id -> !id.equals(self)).forEach(id -> followers.add(new Follower(id)));
        }
    }

    @Override
    public void send(Message message) {
        Follower to = find(message.to());
        if (to == null || message instanceof Heartbeat) { // which speaks only of entries that were acknowledged
            out.send(message);
        } else if (message instanceof AppendEntries append && append.term() == term) {
            to.add(append);
        } else {
            to.release(); // a read there may be about to wait for them
            out.send(message);
        }
    }

    /** Takes note of a message that has arrived. */
    void heard(Message message) {
        if (message instanceof AppendEntriesResponse answer && answer.accepted() && answer.term() == term) {
            Follower from = find(answer.from());
            if (from != null && answer.index() > from.match) {
                from.match = answer.index();
                followers.sort(Comparator.comparingLong(follower -> -follower.match));
            }
        }
    }

    /** Sends what may wait no longer. At the end of a turn. */
    void flush() {
        followers.forEach(Follower::releaseIfDue);
    }

    /** When {@link #flush} has something to do; {@code Long.MAX_VALUE} for never. */
    long nextWake() {
        long next = Long.MAX_VALUE;
        for (Follower follower : followers) {
            if (follower.first != null) {
                next = Math.min(next, follower.due);
            }
        }
        return next;
    }

    private @Nullable Follower find(NodeId id) {
        for (Follower follower : followers) {
            if (follower.id.equals(id)) {
                return follower;
            }
        }
        return null;
    }

    private final class Follower {
        private final NodeId id;

        /** The last entry that it has acknowledged. */
        private long match;

        /** From when on it gets entries again, even if it is not needed. */
        private long due = Long.MIN_VALUE;

        /** Of the messages that wait. Invariant: null exactly if there are no {@link #entries}. */
        private @Nullable AppendEntries first;

        /** Of all of them, like the next two. Invariant: consecutive. */
        private final List<Entry> entries = new ArrayList<>();

        private long bytes;
        private long commit;

        Follower(NodeId id) {
            this.id = id;
        }

        void add(AppendEntries append) {
            long size = Entry.payloadSize(append.entries());
            if (first != null && (!append.prev().equals(last()) || bytes + size > BYTES_MAX)) {
                release();
            }
            if (first == null && append.entries().isEmpty()) {
                out.send(append);
                return;
            }
            first = first == null ? append : first;
            entries.addAll(append.entries());
            bytes += size;
            commit = append.commit();
            releaseIfDue();
        }

        private EntryId last() {
            return entries.get(entries.size() - 1).id();
        }

        void releaseIfDue() {
            if (first != null && (isNeeded() || bytes >= BYTES_MAX || clock.getAsLong() >= due)) {
                release();
            }
        }

        private boolean isNeeded() {
            return followers.indexOf(this) < configuration.voters().size() / 2;
        }

        void release() {
            if (first != null) {
                out.send(new AppendEntries(first.from(), id, first.term(), first.prev(), entries, commit));
                first = null;
                entries.clear();
                bytes = 0;
                due = clock.getAsLong() + INTERVAL_NANOS;
            }
        }
    }
}
