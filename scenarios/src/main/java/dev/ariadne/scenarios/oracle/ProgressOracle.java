package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Image;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks a leader's record of its followers' progress whenever the leader commits entries or receives a stale
 * acknowledgement.
 *
 * <ul>
 *   <li>Match: the entry at a follower's match index is durable on that follower, unless the follower is already in a
 *       later term. The match index never decreases, and the next index is above it. An acknowledgement from an earlier
 *       term does not change the match index, because the follower may have replaced those entries since.
 * </ul>
 */
final class ProgressOracle {
    /** The match indexes last observed on a leader in one term. */
    private static final class Known {
        long term;
        final Map<NodeId, Long> match = new TreeMap<>();
    }

    /** An acknowledgement from an earlier term that a leader is about to handle. */
    private record Outdated(AppendEntriesResponse message, long term, long match, boolean isReconfigured) {}

    private final GlobalView view;
    private final Map<Integer, Known> byLeader = new TreeMap<>();

    /** Keyed by leader. */
    private final Map<Integer, Outdated> outdated = new TreeMap<>();

    ProgressOracle(GlobalView view) {
        this.view = view;
    }

    /** Discards the match indexes, because a member that is removed and added again starts from zero. */
    void configurationChanged(int node) {
        byLeader.remove(node);
        // A late tick can apply the change in the same turn in which the leader ignores a stale response.
        Outdated stale = outdated.get(node);
        if (stale != null) {
            outdated.put(node, new Outdated(stale.message(), stale.term(), stale.match(), true));
        }
    }

    void receiving(int node, Message message) {
        NodeView seen = view.node(node);
        if (message instanceof AppendEntriesResponse m && seen.leads() && m.term() < seen.term) {
            outdated.put(node, new Outdated(m, seen.term, match(node, m.from()), false));
        }
    }

    void handled(int node) {
        Outdated stale = outdated.remove(node);
        if (stale == null || !view.node(node).leads() || view.node(node).term != stale.term()) {
            return;
        }
        NodeId peer = stale.message().from();
        view.require(
                match(node, peer) == stale.match() || (stale.isReconfigured() && match(node, peer) <= 0),
                "Match",
                node,
                "leads term %s and sets the match index to %s for node %s after the stale response %s",
                stale.term(),
                match(node, peer),
                peer,
                stale.message());
    }

    /** Returns the leader's match index for a peer, or a negative value if it does not track that peer. */
    private long match(int leader, NodeId peer) {
        RaftNode raft = view.cluster().raft(leader);
        ProgressView progress = raft == null ? null : raft.status().progress().get(peer);
        return progress == null ? -1 : progress.match();
    }

    void committedByLeader(int leader) {
        RaftNode raft = view.cluster().raft(leader);
        NodeView seen = view.node(leader);
        LogModel log = seen.log;
        if (raft == null || log == null) {
            return;
        }
        Known known = byLeader.computeIfAbsent(leader, l -> new Known());
        if (known.term != seen.term) {
            known.term = seen.term;
            known.match.clear();
        }
        raft.status().progress().forEach((peer, progress) -> {
            view.met(Situation.WINDOW_FULL, progress.full());
            checkOrder(leader, known, peer, progress);
            checkMatch(leader, log, seen.term, peer, progress);
        });
    }

    private void checkOrder(int leader, Known known, NodeId peer, ProgressView progress) {
        long before = known.match.getOrDefault(peer, 0L);
        view.require(
                progress.match() >= before && progress.next() > progress.match(),
                "Match",
                leader,
                "its progress for node %s is %s, but the match index was already %s",
                peer,
                progress,
                before);
        known.match.put(peer, progress.match());
    }

    private void checkMatch(int leader, LogModel log, long term, NodeId peer, ProgressView progress) {
        if (!log.holds(progress.match())) {
            return; // the entry has been compacted
        }
        EntryId id = log.get(progress.match()).id();
        Image image = view.image(peer, leader);
        view.require(
                image == null || image.hardState().term() > term || DurableImages.holds(image, id),
                "Match",
                leader,
                "treats %s as durable on node %s, whose durable log ends at %s",
                id,
                peer,
                image == null ? 0 : image.last());
    }
}
