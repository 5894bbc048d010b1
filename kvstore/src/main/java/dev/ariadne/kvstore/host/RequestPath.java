package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the requests that a node receives to the leader, and decides when to retry them. It reaches threads, sockets, the
 * clock and randomness only through its {@link Ports}. Thread-safe.
 */
final class RequestPath {

    /**
     * The environment of a request path.
     *
     * @param transport reaches this node and the other nodes
     * @param candidates supplies the possible leaders when an operation starts
     * @param ids supplies the random IDs of clients
     */
    record Ports(
            Function<Attempt, CompletableFuture<KvReply>> transport,
            Supplier<List<NodeId>> candidates,
            LongSupplier ids,
            Alarms sessionAlarms,
            Alarms rpcAlarms) {}

    private final SessionPool clients;
    private final RpcForwarder rpcs;
    private volatile @Nullable NodeId leader;

    RequestPath(NodeId self, Ports ports) {
        clients = new SessionPool(
                () -> newSession(self, ports.ids()),
                ports.candidates(),
                ports.transport(),
                ports.sessionAlarms(),
                Runnable::run);
        rpcs = new RpcForwarder(self, this::leader, ports.transport(), ports.rpcAlarms());
    }

    private static ClientSession newSession(NodeId self, LongSupplier ids) {
        ClientSession session =
                new ClientSession(BlockingKvClient.patient(List.of(self)), true, new Cancellation(), ids);
        session.core.runInside(self);
        return session;
    }

    /** Returns the leader as of the last call of {@link #observe}. */
    @Nullable
    NodeId leader() {
        return leader;
    }

    /**
     * Directs the requests to the node's current leader. Only the node loop may call this method.
     *
     * @param retries runs the retries that a new leader causes
     */
    void observe(RaftNode node, Executor retries) {
        NodeId current = node.isLeaderSilent() ? null : node.leader();
        if (!Objects.equals(current, leader)) {
            leader = current;
            retries.execute(() -> {
                clients.onNewLeader(current);
                rpcs.onNewLeader(current);
            });
        }
    }

    /** Runs the operation of an HTTP client in one of this node's sessions. */
    CompletableFuture<Outcome> execute(Operation operation, long nanosMax) {
        return clients.execute(operation, nanosMax);
    }

    /** Handles an RPC of a Java client or of another node. */
    CompletableFuture<KvReply> call(KvRequest request, RpcOptions options) {
        return rpcs.call(request, options);
    }

    /** Ends the operations in progress as if they had timed out. */
    void close() {
        clients.close();
        rpcs.close();
    }
}
