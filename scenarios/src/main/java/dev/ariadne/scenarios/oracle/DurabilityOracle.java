package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Image;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that votes, acknowledgements and commits survive a power failure.
 *
 * <ul>
 *   <li>DurablePromise: a node sends a vote, a vote request or an acknowledgement only after the corresponding state is
 *       durable.
 *   <li>DurableCommit: a leader advances its commit index only to an entry that is from its own term and is durable on
 *       a quorum of its applied configuration. A joint configuration requires both majorities.
 *   <li>AckStays: an acknowledged entry stays durable on the node until the leader of a later term replaces it or a
 *       snapshot covers it. The node recovers the entry when it restarts.
 *   <li>Recovery: a disk is recoverable after a worst-case power failure.
 * </ul>
 */
final class DurabilityOracle {
    /**
     * The entries that a node has acknowledged and must keep.
     *
     * @param term the term of the most recent acknowledgement
     * @param inTerm the highest index acknowledged in that term. Entries after it were acknowledged in earlier terms,
     *     so the leader of that term may replace them.
     * @param last the last acknowledged entry of any term
     */
    private record Acknowledged(long term, long inTerm, EntryId last) {}

    private final GlobalView view;

    /** Keyed by node, and kept across crashes. */
    private final Map<Integer, Acknowledged> acknowledged = new TreeMap<>();

    DurabilityOracle(GlobalView view) {
        this.view = view;
    }

    /** Must be called after {@link LogOracle#up} has recorded the recovered log. */
    void up(int node) {
        Acknowledged kept = acknowledged.get(node);
        LogModel log = view.node(node).log;
        if (kept != null && log != null) {
            EntryId last = kept.last();
            boolean there = last.index() <= log.base().id().index()
                    || (log.holds(last.index()) && log.get(last.index()).id().equals(last));
            view.require(
                    there,
                    "AckStays",
                    node,
                    "acknowledged %s, recovers %s",
                    last,
                    log.last().id());
        }
    }

    /** Checks that the disk of a crashed node is recoverable and holds all acknowledged entries. */
    void crashed(int node) {
        checkAcknowledged(node, view.recover(node));
    }

    void wiping(int node) {
        crashed(node);
        acknowledged.remove(node);
    }

    private void checkAcknowledged(int node, @Nullable Image image) {
        Acknowledged kept = acknowledged.get(node);
        view.require(
                kept == null || image == null || DurableImages.holds(image, kept.last()),
                "AckStays",
                node,
                "acknowledged up to %s, but its durable log ends at %s",
                kept == null ? 0 : kept.last(),
                image == null ? 0 : image.last());
    }

    /** Called before a follower overwrites its log from index {@code first} onwards. */
    void replacing(int node, long first) {
        Acknowledged kept = acknowledged.get(node);
        NodeView seen = view.node(node);
        if (kept == null || first > kept.last().index() || seen.log == null) {
            return;
        }
        view.require(
                seen.term > kept.term() || first > kept.inTerm(),
                "AckStays",
                node,
                "overwrites index %s in term %s, in which it acknowledged %s",
                first,
                seen.term,
                kept.last());
        keep(node, seen.log, kept.term(), Math.min(kept.inTerm(), first - 1), first - 1);
    }

    private void keep(int node, LogModel log, long term, long inTerm, long last) {
        if (log.holds(last)) {
            acknowledged.put(node, new Acknowledged(term, inTerm, log.get(last).id()));
        } else {
            acknowledged.remove(node);
        }
    }

    /** Called before a snapshot replaces the node's log. */
    void restoring(int node, EntryId last) {
        replacing(node, last.index() + 1);
    }

    /** Called when a node sends a vote, or a vote request that implies a vote for itself. */
    void voting(int node, long term, NodeId candidate) {
        Image image = view.image(node);
        if (image != null) {
            var state = image.hardState();
            boolean kept = state.term() > term || (state.term() == term && candidate.equals(state.vote()));
            view.require(
                    kept,
                    "DurablePromise",
                    node,
                    "votes for %s in term %s, but its durable state is %s",
                    candidate,
                    term,
                    state);
            checkAcknowledged(node, image);
        }
    }

    void acknowledging(int node, AppendEntriesResponse m) {
        Image image = view.image(node);
        if (image == null || image.hardState().term() > m.term()) {
            return; // the node is in a later term and may have replaced the acknowledged entries
        }
        view.require(
                image.last().index() >= m.index(),
                "DurablePromise",
                node,
                "acknowledges index %s, but its durable log ends at %s",
                m.index(),
                image.last());
        NodeView leader = view.node(m.to());
        if (leader.leads() && leader.term == m.term() && leader.log != null && leader.log.holds(m.index())) {
            EntryId id = leader.log.get(m.index()).id();
            view.require(
                    DurableImages.holds(image, id),
                    "DurablePromise",
                    node,
                    "acknowledges %s in term %s, but its durable log has a different entry",
                    id,
                    m.term());
        }
        checkAcknowledged(node, image);
        LogModel log = view.node(node).log;
        Acknowledged before = acknowledged.get(node);
        if (log != null && view.node(node).term == m.term()) {
            long earlier = before != null && before.term() == m.term() ? before.inTerm() : 0;
            long inTerm = Math.max(m.index(), earlier);
            long last = before == null
                    ? m.index()
                    : Math.max(m.index(), before.last().index());
            keep(node, log, m.term(), inTerm, last);
        }
    }

    void committedByLeader(int leader, long index) {
        NodeView seen = view.node(leader);
        if (seen.log == null || view.isViolated()) {
            return;
        }
        EntryId id = seen.log.get(index).id();
        view.require(
                id.term() == seen.term,
                "DurableCommit",
                leader,
                "commits %s by counting replicas, although it leads term %s",
                id,
                seen.term);
        Image own = view.image(leader);
        view.met(Situation.COMMITTED_WITHOUT_LEADER, own != null && !DurableImages.holds(own, id));
        checkOnMajority(leader, id, seen.configuration.voters());
        if (seen.configuration.isJoint()) {
            checkOnMajority(leader, id, seen.configuration.votersOutgoing());
        }
    }

    /**
     * Counts the voters that hold the entry durably, without using the Raft library's quorum code, which is under test.
     */
    private void checkOnMajority(int leader, EntryId id, List<NodeId> voters) {
        int copies = 0;
        for (NodeId voter : voters) {
            Image image = view.image(voter, leader);
            copies += image != null && DurableImages.holds(image, id) ? 1 : 0;
        }
        int quorum = voters.size() / 2 + 1;
        view.require(
                copies >= quorum,
                "DurableCommit",
                leader,
                "commits %s, which is durable on %s of %s; a quorum is %s",
                id,
                copies,
                voters,
                quorum);
    }
}
