package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.host.ThreadlessRequestPath;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the sessions of the store's Java client. It alternately knows one node and two nodes, so the nodes often have to forward its requests. */
final class JavaClient extends StepClient {
    private final StepAlarms alarms = new StepAlarms(() -> clock);
    private final StepCalls calls;
    private final ThreadlessRequestPath.Client client;
    private List<NodeId> known = List.of();
    private boolean isIdle = true;

    JavaClient(StepCluster cluster, StoreService store, int number) {
        super(cluster, store, number);
        calls = new StepCalls(cluster, store, endpoint, alarms, Runnable::run);
        client = new ThreadlessRequestPath.Client(
                config(cluster), calls.host(() -> known, cluster.world().draws("client", number)));
    }

    @Override
    public boolean isIdle() {
        return isIdle;
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        int first = firstNodes.remove().id;
        known = Stream.of(first, first % cluster.nodes().size() + 1)
                .distinct()
                .limit(known.size() == 1 ? 2 : 1)
                .map(NodeId::of)
                .toList();
        isIdle = false;
        client.execute(operation, outcome -> {
            isIdle = true;
            then.accept(outcome);
        });
    }

    @Override
    void wake() {
        alarms.runDue();
    }

    @Override
    void disconnected(StepNode node) {
        calls.disconnected(NodeId.of(node.id));
    }
}
