package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Tracks the latest {@link Promised} state of each peer, for the incarnation that was last seen. */
final class Promises {
    private record PeerState(long incarnation, Promised promised) {}

    private final long clusterId;
    private final Map<NodeId, PeerState> heard = new TreeMap<>();

    Promises(long clusterId) {
        this.clusterId = clusterId;
    }

    /** Records the message if it is a granted vote or an acknowledgement. */
    void hear(Message message, long incarnation) {
        if (message instanceof Message.AppendEntriesResponse answer && answer.accepted()) {
            hear(answer.from(), incarnation, new Promised(answer.term(), answer.index()));
        } else if (message instanceof Message.RequestVoteResponse answer && answer.granted() && !answer.preVote()) {
            hear(answer.from(), incarnation, new Promised(answer.term(), 0));
        }
    }

    private void hear(NodeId from, long incarnation, Promised promised) {
        PeerState before = heard.get(from);
        Promised all = before == null || before.incarnation != incarnation ? promised : before.promised.and(promised);
        heard.put(from, new PeerState(incarnation, all));
    }

    /** Restores the promises that were saved before a restart. */
    void recall(Map<Identity, Promised> noted) {
        noted.forEach((from, promised) -> hear(from.nodeId(), from.incarnation(), promised));
    }

    /**
     * Returns the promises to save. Peers whose incarnation is unknown are omitted, because their promises could later
     * be attributed to a replacement node with the same ID.
     */
    Map<Identity, Promised> all() {
        Map<Identity, Promised> all = new LinkedHashMap<>();
        heard.forEach((from, known) -> {
            if (known.incarnation != 0) {
                all.put(new Identity(clusterId, from, known.incarnation), known.promised);
            }
        });
        return all;
    }

    Promised by(Identity other) {
        PeerState known = heard.get(other.nodeId());
        if (known == null
                || other.clusterId() != clusterId
                || other.incarnation() == 0
                || other.incarnation() != known.incarnation) {
            return Promised.NOTHING;
        }
        return known.promised;
    }
}
