package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.client.Action;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.KvClient;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.workload.StoreClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a production client on the {@link StepNetwork}. */
final class StepClient implements StoreClient {

    private final StepCluster cluster;
    private final StoreService store;
    private final int endpoint;
    private final List<NodeId> nodes;
    private final KvClient client;

    /** The node that each queued operation tries first. */
    private final Deque<NodeId> firstNodes = new ArrayDeque<>();

    private Consumer<Outcome> onOutcome = outcome -> {};
    private long clock;

    StepClient(StepCluster cluster, StoreService store, int number) {
        this.cluster = cluster;
        this.store = store;
        endpoint = KvCluster.CLIENTS_FROM + number;
        nodes = cluster.nodes().stream().map(NodeId::of).toList();
        Knobs knobs = cluster.knobs();
        long tick = cluster.settings().tickNanos();
        ClientConfig config = new ClientConfig(
                nodes, knobs.nanos(Knob.OPERATION_MILLIS), knobs.nanos(Knob.ATTEMPT_MILLIS), tick / 2, 2 * tick, false);
        client = new KvClient(config, endpoint, cluster.world().draws("client", number));
        cluster.world().trace().name(endpoint, "client " + number);
    }

    /** Chooses the presumed leader for the operation that is queued next. */
    void aimAt(StepNode node) {
        firstNodes.add(NodeId.of(node.id));
    }

    @Override
    public boolean isIdle() {
        return client.isIdle();
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        // A client keeps its presumed leader as long as that node is in its list.
        client.follow(List.of(firstNodes.remove()));
        client.follow(nodes);
        onOutcome = then;
        act(client.start(clock, operation));
    }

    void advance(long nanos) {
        clock += nanos;
        act(client.wake(clock));
    }

    void disconnected(StepNode node) {
        act(client.onDisconnected(clock, NodeId.of(node.id)));
    }

    private void act(Optional<Action> action) {
        if (action.orElse(null) instanceof Action.Send send) {
            StepNode node = cluster.node((int) send.to().value());
            cluster.network()
                    .send(
                            endpoint,
                            node.id,
                            send.request(),
                            KvCodec.encode(send.request()).toByteArray(),
                            bytes -> store.request(
                                    node, KvCodec.decodeRequest(Bytes.wrap(bytes)), reply -> respond(node, reply)));
        } else if (action.orElse(null) instanceof Action.Finish finish) {
            onOutcome.accept(finish.outcome());
        }
    }

    private void respond(StepNode node, KvReply reply) {
        cluster.network()
                .send(
                        node.id,
                        endpoint,
                        reply,
                        KvCodec.encode(reply).toByteArray(),
                        bytes ->
                                act(client.onReply(clock, NodeId.of(node.id), KvCodec.decodeReply(Bytes.wrap(bytes)))));
    }
}
