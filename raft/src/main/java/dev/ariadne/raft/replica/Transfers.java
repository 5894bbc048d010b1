package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import org.jspecify.annotations.Nullable;

/** Transfers the leadership on request, and reports the outcome. Only the node loop may use this class. */
final class Transfers {
    private static final class Transfer {
        final Request<Integer> request;

        /** The requested leader, or null if any other voter will do. */
        final @Nullable NodeId wanted;

        final long term;

        /** The voter to which the transfer was started, or null before the start. */
        @Nullable
        NodeId target;

        Transfer(Request<Integer> request, @Nullable NodeId wanted, long term) {
            this.request = request;
            this.wanted = wanted;
            this.term = term;
        }
    }

    private final ReplicaHost host;
    private final RaftNode node;
    private @Nullable Transfer current;

    Transfers(ReplicaHost host, RaftNode node) {
        this.host = host;
        this.node = node;
    }

    /** @param to the new leader, or null for the voter that can take over soonest */
    void request(Request<Integer> request, @Nullable NodeId to) {
        if (!node.isLeader()) {
            Proposals.reject(node, request, ProposeResult.Reason.NOT_LEADER, node.leader());
        } else if (current != null && current.request.isPending()) {
            request.reject(Reason.BUSY, "another leadership transfer is in progress, so retry later", node.leader());
        } else if (to != null && !node.configuration().isVoter(to)) {
            request.reject(
                    Reason.INVALID, "node " + to + " is not a voter, so choose one from members()", node.leader());
        } else if (to == null && node.configuration().voters().size() == 1) {
            request.reject(
                    Reason.INVALID,
                    "node " + node.id() + " is the only voter, so add another voter first",
                    node.leader());
        } else if (node.id().equals(to)) {
            request.complete((int) node.id().value());
        } else {
            current = new Transfer(request, to, node.term());
        }
    }

    /** Starts the requested transfer as soon as a successor is known. */
    void startIfDue(long now) {
        Transfer transfer = current;
        if (transfer == null || transfer.target != null || !node.isLeader()) {
            return;
        }
        NodeId target = transfer.wanted == null ? host.successor(now).orElse(null) : transfer.wanted;
        if (target != null && transfer.request.beginProposal()) {
            transfer.target = target;
            node.transferLeadership(now, target);
        }
    }

    /** Completes the request if the outcome of its transfer is known. */
    void reportOutcome() {
        Transfer transfer = current;
        NodeId leader = node.leader();
        if (transfer == null || leader == null) {
            return;
        }
        if (!transfer.request.isPending()) {
            current = null;
        } else if (!node.isLeader() && (transfer.wanted == null || transfer.wanted.equals(leader))) {
            transfer.request.complete((int) leader.value());
        } else if (node.term() != transfer.term) {
            transfer.request.reject(
                    Reason.TRANSFER_FAILED, "node " + leader + " won the election, so retry there", leader);
        } else if (transfer.target != null
                && !transfer.target.equals(node.status().transferee())) {
            String detail = "node " + transfer.target
                    + " did not take over within an election timeout, so check that it is ready";
            transfer.request.fail(Reason.TRANSFER_FAILED, detail, null);
        }
    }
}
