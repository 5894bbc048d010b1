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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a {@link KvClient} that sends its requests straight to the nodes' servers. */
final class DirectClient extends StepClient {

    private final List<NodeId> nodes;
    private final KvClient client;
    private Consumer<Outcome> onOutcome = outcome -> {};

    DirectClient(StepCluster cluster, StoreService store, int number) {
        super(cluster, store, number);
        ClientConfig config = config(cluster);
        nodes = config.nodes();
        client = new KvClient(config, endpoint, cluster.world().draws("client", number));
    }

    @Override
    public boolean isIdle() {
        return client.isIdle();
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        // A client keeps its presumed leader as long as that node is in its list.
        client.follow(List.of(NodeId.of(firstNodes.remove().id)));
        client.follow(nodes);
        onOutcome = then;
        act(client.start(clock, operation));
    }

    @Override
    void wake() {
        act(client.wake(clock));
    }

    @Override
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
