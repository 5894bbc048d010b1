package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.Requests.Request;
import java.util.ArrayList;
import java.util.List;

/** Takes snapshots on request. Only the node loop may use this class. */
final class SnapshotRequests {
    /** @param index the applied index at the time of the request, which the snapshot must include */
    private record Waiting(Request<Long> request, long index) {}

    private final RaftNode node;
    private final List<Waiting> waiting = new ArrayList<>();

    SnapshotRequests(RaftNode node) {
        this.node = node;
    }

    void request(Request<Long> request) {
        if (node.isDiskFull()) {
            Proposals.reject(node, request, ProposeResult.Reason.DISK_FULL, node.leader());
        } else if (request.beginProposal()) {
            waiting.add(new Waiting(request, node.applied()));
        }
    }

    /** Completes the requests that the newest snapshot satisfies, and starts a snapshot for the other requests. */
    void advance() {
        for (Waiting each : waiting) {
            if (each.index() <= node.snapshotIndex()) {
                each.request().complete(node.snapshotIndex());
            }
        }
        waiting.removeIf(each -> !each.request().isPending());
        if (!waiting.isEmpty()) {
            node.takeSnapshot();
        }
    }
}
