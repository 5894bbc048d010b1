package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Image;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks leadership transfers.
 *
 * <ul>
 *   <li>Handover: a leader sends TimeoutNow only to a voter that durably holds its whole log, and appends nothing
 *       during the transfer. A node obeys TimeoutNow only from the leader of its term (checked in {@link
 *       ElectionOracle}).
 * </ul>
 */
final class HandoverOracle {
    private final GlobalView view;

    /**
     * The term in which each node last began a transfer. A node's entry is removed when the node next appends to its
     * log as leader.
     */
    private final Map<Integer, Long> begun = new TreeMap<>();

    HandoverOracle(GlobalView view) {
        this.view = view;
    }

    void begun(int leader) {
        begun.put(leader, view.node(leader).term);
    }

    void asking(int leader, NodeId successor) {
        NodeView seen = view.node(leader);
        view.require(
                seen.configuration.isVoter(successor),
                "Handover",
                leader,
                "transfers leadership to node %s, which is not a voter in %s",
                successor,
                seen.configuration);
        Image image = view.image(successor, leader);
        if (image != null && seen.log != null && image.hardState().term() <= seen.term) {
            view.require(
                    DurableImages.holds(image, seen.log.last().id()),
                    "Handover",
                    leader,
                    "transfers leadership to node %s, whose log ends at %s and lacks %s",
                    successor,
                    image.last(),
                    seen.log.last().id());
        }
    }

    void appendedByLeader(int leader, Status status) {
        view.require(
                status.transferee() == null,
                "Handover",
                leader,
                "appends up to %s while transferring leadership to node %s",
                status.last(),
                String.valueOf(status.transferee()));
        Long term = begun.remove(leader);
        view.met(Situation.HANDOVER_TIMED_OUT, term != null && term == view.node(leader).term);
    }
}
