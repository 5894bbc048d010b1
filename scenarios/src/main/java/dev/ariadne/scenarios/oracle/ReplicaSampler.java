package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Copies the oracles' view of the logs to a {@link ReplicaTrace}. The oracles update their view after an event has been traced, so
 * each event samples the node of the previous event.
 */
final class ReplicaSampler {
    private static final int TERMS_MAX = 32;

    private final GlobalView view;
    private final ObservedCluster cluster;
    private final long clusterId;
    private final ReplicaTrace replicas;
    private int previousNode;
    private long previousTime;
    private long highestCommit;

    private ReplicaSampler(GlobalView view, Trace trace) {
        this.view = view;
        cluster = view.cluster();
        clusterId = cluster.clusterId();
        replicas = new ReplicaTrace(trace, cluster::isBlocked);
    }

    static void start(GlobalView view, Trace trace) {
        ReplicaSampler sampler = new ReplicaSampler(view, trace);
        trace.watch(event -> sampler.next((int) event.subject()));
    }

    private void next(int node) {
        if (cluster.clusterId() != clusterId) {
            replicas.voters(List.of()); // a restored cluster has its own oracles
        } else if (cluster.nodes().contains(previousNode)) {
            sample(previousNode);
        }
        previousNode = node;
        previousTime = cluster.world().now();
    }

    private void sample(int node) {
        NodeView state = view.node(node);
        LogModel log = state.log;
        RaftNode raft = cluster.raft(node);
        if (log == null || raft == null) {
            return;
        }
        long last = log.last().id().index();
        List<Long> terms = LongStream.rangeClosed(Math.max(log.base().id().index(), last - TERMS_MAX) + 1, last)
                .mapToObj(index -> log.get(index).id().term())
                .toList();
        replicas.log(previousTime, node, state.commit, last, raft.snapshotIndex(), terms);
        if (state.commit >= highestCommit && !state.configuration.voters().isEmpty()) {
            highestCommit = state.commit;
            replicas.voters(
                    List.of(numbers(state.configuration.voters()), numbers(state.configuration.votersOutgoing())));
        }
    }

    private static List<Integer> numbers(List<NodeId> ids) {
        return ids.stream().map(id -> (int) id.value()).toList();
    }
}
