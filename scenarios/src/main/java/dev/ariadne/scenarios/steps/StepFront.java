package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.host.ThreadlessRequestPath;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The request path of one process of the store. A real node passes requests and replies between two threads. Here, they wait
 * in a queue until the node has finished its current input.
 */
final class StepFront {
    private final KvServer server;
    private final StepAlarms alarms;
    private final StepCalls calls;
    private final ThreadlessRequestPath path;
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    /** The number of requests that have no response yet. Each request has a deadline. */
    private int pending;

    StepFront(StepCluster cluster, StoreService store, StepNode node, KvServer server) {
        this.server = server;
        NodeId self = NodeId.of(node.id);
        alarms = new StepAlarms(() -> node.clock);
        calls = new StepCalls(
                cluster,
                store,
                node.id,
                alarms,
                code -> store.atFront(node, current -> {
                    if (current.equals(this)) {
                        code.run();
                    }
                }));
        path = new ThreadlessRequestPath(
                self,
                calls.host(() -> members(self), node.draws("front")),
                (request, onReply) -> tasks.add(
                        () -> store.serve(node, server, request, reply -> tasks.add(() -> onReply.accept(reply)))));
    }

    private List<NodeId> members(NodeId self) {
        List<NodeId> members = List.copyOf(server.node().configuration().members());
        return members.isEmpty() ? List.of(self) : members;
    }

    void execute(Operation operation, long nanosMax, Consumer<Outcome> onOutcome) {
        path.execute(operation, nanosMax, counted(onOutcome));
    }

    void call(KvRequest request, RpcOptions options, Consumer<KvReply> onReply) {
        path.call(request, options, counted(onReply));
    }

    private <T> Consumer<T> counted(Consumer<T> receiver) {
        pending++;
        return response -> {
            pending--;
            receiver.accept(response);
        };
    }

    boolean owesResponse() {
        return pending > 0;
    }

    /** Closes the connections to a peer at the end of the node's current or next input. */
    void disconnected(NodeId peer) {
        tasks.add(() -> calls.disconnected(peer));
    }

    /** Runs the due alarms and the oldest task. Returns whether there was a task, after which the server must be flushed. */
    boolean runTask() {
        path.observe(server.node(), tasks::add);
        alarms.runDue();
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }
}
