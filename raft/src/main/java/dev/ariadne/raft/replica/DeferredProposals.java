package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps forwarded commands that the leader has rejected, until it has applied further entries. Only the node loop may use
 * this class.
 */
final class DeferredProposals {
    private final RaftNode node;

    /** The oldest rejected message of each member. The member itself repeats the commands of its other messages. */
    private final Map<NodeId, Message.Propose> deferred = new LinkedHashMap<>();

    DeferredProposals(RaftNode node) {
        this.node = node;
    }

    /** Passes a forwarded message to the node, and keeps it if the leader rejects it while entries are unapplied. */
    void offer(long now, Message.Propose message) {
        long lastIndex = node.lastIndex();
        node.receive(now, message);
        if (node.isLeader()
                && node.lastIndex() == lastIndex
                && node.applied() < lastIndex
                && node.configuration().members().contains(message.from())
                && message.proposals().stream().allMatch(DeferredProposals::isCommand)) {
            deferred.putIfAbsent(message.from(), message);
        }
    }

    private static boolean isCommand(Proposal proposal) {
        return proposal.change() == null && !ClusterClock.Report.isIn(proposal.data());
    }

    /** Offers the kept messages again. A deposed leader drops them. */
    void retry(long now) {
        if (deferred.isEmpty()) {
            return;
        }
        List<Message.Propose> messages = List.copyOf(deferred.values());
        deferred.clear();
        if (node.isLeader()) {
            messages.forEach(message -> offer(now, message));
        }
    }
}
