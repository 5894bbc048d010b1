package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Proposes requests, and keeps them until their entries are applied. Only the node loop may use this class. */
final class Proposals<T extends @Nullable Object> {
    /** The requests by log entry, oldest first. */
    private final Map<EntryId, Request<T>> waiting = new LinkedHashMap<>();

    void propose(RaftNode node, Request<T> request, Supplier<ProposeResult> proposal) {
        if (!node.isLeader()) { // a forwarded proposal would never report its result
            reject(node, request, ProposeResult.Reason.NOT_LEADER, node.leader());
        } else if (request.beginProposal()) {
            ProposeResult result = proposal.get();
            if (result instanceof ProposeResult.Accepted accepted) {
                waiting.put(accepted.id(), request);
            } else if (result instanceof ProposeResult.Refused refused) {
                reject(node, request, refused.reason(), refused.leader() == null ? node.leader() : refused.leader());
            }
        }
    }

    static void reject(RaftNode node, Request<?> request, ProposeResult.Reason why, @Nullable NodeId leader) {
        String self = "node " + node.id();
        switch (why) {
            case NOT_LEADER, NOT_A_MEMBER ->
                request.reject(Reason.NOT_LEADER, self + " is not the leader, so call the leader", leader);
            case TRANSFERRING ->
                request.reject(Reason.NOT_LEADER, self + " is transferring its leadership, so retry later", leader);
            case TOO_MUCH_UNCOMMITTED ->
                request.reject(Reason.BUSY, self + " has too much uncommitted data, so retry later", leader);
            case TOO_LARGE -> request.reject(Reason.TOO_LARGE, "the request does not fit into a message", leader);
            case DISK_FULL ->
                request.reject(
                        Reason.DISK_UNAVAILABLE,
                        "the disk of " + self + " is full, so free some space, or use another node",
                        leader);
            case DISK_HUNG ->
                request.reject(
                        Reason.DISK_UNAVAILABLE,
                        "the disk of " + self + " is hung, so check the device, or use another node",
                        leader);
            case STOPPED -> request.reject(Reason.STOPPED, self + " has failed: " + node.failure(), null);
        }
    }

    /** Removes and returns the request of an applied entry, or returns null if no request waits for the entry. */
    @Nullable
    Request<T> take(EntryId entry) {
        return waiting.remove(entry);
    }

    /**
     * Fails the requests from a leadership that has ended. This node may never apply their entries: the next leader can
     * overwrite them, or can send a snapshot that covers them.
     */
    void failIfDeposed(RaftNode node) {
        for (var each = waiting.entrySet().iterator(); each.hasNext(); each.remove()) {
            var oldest = each.next();
            if (node.isLeader() && oldest.getKey().term() == node.term()) {
                return;
            }
            oldest.getValue().fail(Reason.LEADERSHIP_LOST, "node " + node.id() + " lost its leadership", null);
        }
    }
}
