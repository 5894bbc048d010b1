package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks how a follower handles the messages that it receives. A bug here usually causes visible harm only together
 * with another failure, so these rules are checked directly on every message.
 *
 * <ul>
 *   <li>CommitTold: a follower does not advance its commit index beyond the commit index in the current message, or
 *       beyond the last entry that this message covers (§5.3).
 *   <li>AcknowledgedTold: a follower acknowledges an entry only if it has committed the entry, or if the leader of that
 *       term has sent the entry or confirmed that it matches the leader's log.
 *   <li>Chunks: a follower reports no more bytes of a snapshot than it has received in chunks of that snapshot.
 *   <li>NewestSnapshot: a restart uses the newest snapshot on the disk.
 *   <li>LogKept: after its tail is overwritten, a log returns the new entries, even if the storage still completes
 *       earlier writes.
 * </ul>
 */
final class FollowerOracle {
    /**
     * After a truncation, the oracle compares the node's log with its own copy for this many inputs. The number is
     * large enough to include all pending storage responses.
     */
    private static final int COMPARISONS = 100;

    /** Identifies a snapshot file that is being transferred. */
    private record Transfer(EntryId last, long size) {}

    private static final class Received {
        /** The highest commit index that the current message allows. */
        long commit;

        /**
         * The highest index of all snapshots received. It is kept across messages, because installing a snapshot takes
         * time.
         */
        long snapshot;

        /**
         * The highest index that the leader of {@link #describedTerm} has sent, or has shown to match its own log, in
         * an append that the follower accepted.
         */
        long describedIndex;

        long describedTerm;

        final Map<Transfer, Long> received = new LinkedHashMap<>();
        int comparisons;
    }

    private final GlobalView view;
    private final List<Received> byNode = new ArrayList<>();

    FollowerOracle(GlobalView view) {
        this.view = view;
    }

    private Received receivedBy(int node) {
        while (byNode.size() < node) {
            byNode.add(new Received());
        }
        return byNode.get(node - 1);
    }

    void up(int node, long snapshot) {
        ObservedCluster cluster = view.cluster();
        var disk = cluster.disk(node);
        long newest = disk.durableView(cluster.world().now()).list().stream()
                .filter(name -> name.matches("snapshot-[0-9a-f]{16}-[0-9a-f]{16}"))
                .mapToLong(name -> Long.parseLong(name.substring(9, 25), 16))
                .max()
                .orElse(0);
        view.require(
                snapshot >= newest,
                "NewestSnapshot",
                node,
                "restarts from the snapshot at index %s, but has a newer one at index %s",
                snapshot,
                newest);
    }

    void wiping(int node) {
        receivedBy(node);
        byNode.set(node - 1, new Received());
    }

    void receiving(int node, Message message) {
        Received known = receivedBy(node);
        known.commit = 0;
        if (message instanceof AppendEntries m) {
            long last = m.prev().index() + m.entries().size();
            known.commit = Math.min(m.commit(), last);
            describe(node, known, m, last);
        } else if (message instanceof Heartbeat m) {
            known.commit = m.commit();
        } else if (message instanceof RequestVoteResponse m) {
            known.commit = m.committed().index();
        } else if (message instanceof SnapshotChunk m) {
            known.snapshot = Math.max(known.snapshot, m.snapshot().index());
            Transfer transfer = new Transfer(m.snapshot().last(), m.size());
            long before = known.received.getOrDefault(transfer, 0L);
            if (m.offset() <= before) {
                known.received.put(
                        transfer, Math.max(before, m.offset() + m.data().length()));
            }
        }
    }

    private void describe(int node, Received known, AppendEntries m, long last) {
        LogModel log = view.node(node).log;
        if (log != null
                && m.term() >= known.describedTerm // otherwise the follower ignores the message
                && log.holds(m.prev().index())
                && log.get(m.prev().index()).id().equals(m.prev())) {
            known.describedIndex = m.term() == known.describedTerm ? Math.max(known.describedIndex, last) : last;
            known.describedTerm = m.term();
        }
    }

    void committed(int node, long to) {
        Received known = receivedBy(node);
        view.require(
                view.node(node).leads() || to <= Math.max(known.commit, known.snapshot),
                "CommitTold",
                node,
                "commits index %s, but the message allows only %s",
                to,
                known.commit);
    }

    void sending(int node, Message message) {
        Received known = receivedBy(node);
        if (message instanceof AppendEntriesResponse m && m.accepted() && m.term() == known.describedTerm) {
            view.require(
                    m.index() <= Math.max(known.describedIndex, view.node(node).commit),
                    "AcknowledgedTold",
                    node,
                    "acknowledges index %s in term %s, but the leader has sent entries only up to %s",
                    m.index(),
                    m.term(),
                    known.describedIndex);
        } else if (message instanceof SnapshotChunkResponse m && m.last().index() > view.node(node).commit) {
            long received = known.received.getOrDefault(new Transfer(m.last(), m.size()), 0L);
            view.require(
                    m.received() <= received,
                    "Chunks",
                    node,
                    "reports %s bytes of snapshot %s, but received only %s",
                    m.received(),
                    m.last(),
                    received);
        }
    }

    /** Called when the tail of the node's log is overwritten. */
    void replaced(int node) {
        receivedBy(node).comparisons = COMPARISONS;
    }

    void handled(int node) {
        Received known = receivedBy(node);
        LogModel log = view.node(node).log;
        var raft = view.cluster().raft(node);
        if (known.comparisons == 0 || log == null || raft == null) {
            return;
        }
        known.comparisons--;
        for (long index = Math.max(view.node(node).commit, log.base().id().index()) + 1;
                index <= log.last().id().index();
                index++) {
            long term = raft.termAt(index);
            view.require(
                    term == log.get(index).id().term(),
                    "LogKept",
                    node,
                    "reads index %s with term %s, but appended %s",
                    index,
                    term,
                    log.get(index).id());
        }
    }
}
