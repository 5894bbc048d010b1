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
 * Sends entries immediately to the fastest followers that form a quorum with the leader. The other voters get their
 * entries at intervals, merged into one message. Commits do not wait for those voters, so pacing saves most of their
 * messages and syncs.
 *
 * <p>If a paced follower is the first to acknowledge an entry, it becomes one of the fastest followers. A stalled
 * follower therefore delays commits by at most one interval.
 *
 * <p>For Raft, this class is just a network that delays messages. Only the node loop may use it.
 */
final class PacingOutbox implements Outbox {
    /**
     * The minimum interval between two messages that carry entries to a paced follower. Entries that are appended less
     * often than this are never delayed.
     */
    static final long INTERVAL_NANOS = 4_000_000;

    /**
     * The size at which merged entries are sent early. This much data justifies a sync, and a follower that is catching
     * up is not slowed down.
     */
    static final long BYTES_MAX = 64 << 10;

    private final Outbox out;
    private final LongSupplier clock;

    /**
     * The other voters, ordered by acknowledged index and then by the time of the acknowledgement. Empty while pacing
     * is off.
     */
    private final List<Follower> followers = new ArrayList<>();

    /** The term for which {@link #followers} was built. The next field is the corresponding configuration. */
    private long term;

    private Configuration configuration = Configuration.EMPTY;

    PacingOutbox(Outbox out, LongSupplier clock) {
        this.out = out;
        this.clock = clock;
    }

    /** Resets the pacing if the term or the membership has changed. Pacing is off in a joint configuration. */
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
        if (to == null || message instanceof Heartbeat) { // a heartbeat refers only to acknowledged entries
            out.send(message);
        } else if (message instanceof AppendEntries append && append.term() == term) {
            to.add(append);
        } else {
            to.release(); // a read on that follower may be about to wait for the delayed entries
            out.send(message);
        }
    }

    /** Updates the ranking of the followers from an incoming message. */
    void heard(Message message) {
        if (message instanceof AppendEntriesResponse answer && answer.accepted() && answer.term() == term) {
            Follower from = find(answer.from());
            if (from != null && answer.index() > from.match) {
                from.match = answer.index();
                followers.sort(Comparator.comparingLong(follower -> -follower.match));
            }
        }
    }

    /** Sends the entries that are due. Call this at the end of each loop iteration. */
    void flush() {
        followers.forEach(Follower::releaseIfDue);
    }

    /**
     * Returns the time at which {@link #flush} must next be called, or {@code Long.MAX_VALUE} if no entries are
     * delayed.
     */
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

        /** The highest index that the follower has acknowledged. */
        private long match;

        /** The time at which the follower is next sent entries, even if the quorum does not need this follower. */
        private long due = Long.MIN_VALUE;

        /** The first delayed message. Invariant: null if and only if {@link #entries} is empty. */
        private @Nullable AppendEntries first;

        /**
         * The entries of all delayed messages. Invariant: they are consecutive. The next two fields are their total
         * size and the latest commit index.
         */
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
