package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.workload.StoreClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A client of the store on the {@link StepNetwork}. Its clock advances with every tick of any node. */
abstract class StepClient implements StoreClient {

    /** The ways in which requests reach the leader. The knob {@code request-path} has the ordinal. */
    enum Path {
        DIRECT,
        HTTP,
        JAVA,
    }

    final StepCluster cluster;
    final StoreService store;
    final int endpoint;
    long clock;

    /** The node that each queued operation tries first. */
    final Deque<StepNode> firstNodes = new ArrayDeque<>();

    StepClient(StepCluster cluster, StoreService store, int number) {
        this.cluster = cluster;
        this.store = store;
        endpoint = KvCluster.CLIENTS_FROM + number;
        cluster.world().trace().name(endpoint, "client " + number);
    }

    static ClientConfig config(StepCluster cluster) {
        Knobs knobs = cluster.knobs();
        long tick = cluster.settings().tickNanos();
        List<NodeId> nodes = cluster.nodes().stream().map(NodeId::of).toList();
        return new ClientConfig(
                nodes, knobs.nanos(Knob.OPERATION_MILLIS), knobs.nanos(Knob.ATTEMPT_MILLIS), tick / 2, 2 * tick, false);
    }

    /** Runs the timers that are due. */
    abstract void wake();

    /** Closes the client's connections to a node. */
    abstract void disconnected(StepNode node);
}
