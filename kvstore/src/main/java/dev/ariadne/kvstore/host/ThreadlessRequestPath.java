package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The request path of a node without its threads and sockets, for a simulator. Requests end during the simulator's calls. */
@Internal
public final class ThreadlessRequestPath {

    /**
     * The environment of a node or of a Java client.
     *
     * @param transport sends a call to its receiver
     * @param replies receives the reply with which each call ends
     * @param nodes supplies the nodes to contact when an operation starts
     * @param ids supplies the random IDs of clients
     * @param defects receives an unexpected exception, which a future would otherwise hide
     */
    public record Host(
            Consumer<PeerCall> transport,
            Consumer<KvReply> replies,
            Supplier<List<NodeId>> nodes,
            LongSupplier ids,
            Alarms alarms,
            Consumer<Throwable> defects) {

        private CompletableFuture<KvReply> send(Attempt attempt) {
            PeerCall call = new PeerCall(attempt);
            report(call.reply, replies);
            transport.accept(call);
            return call.reply;
        }

        private <T> void report(CompletableFuture<T> request, Consumer<T> receiver) {
            var unused = request.thenAccept(receiver).whenComplete((done, thrown) -> {
                if (thrown != null) {
                    defects.accept(thrown.getCause() == null ? thrown : thrown.getCause());
                }
            });
        }
    }

    /** The sessions of an {@link AsyncKvClient}, which lets nodes forward its requests. */
    public static final class Client {
        private final Host host;
        private final ClientConfig config;
        private final SessionPool sessions;

        public Client(ClientConfig config, Host host) {
            this.host = host;
            this.config = config;
            sessions = new SessionPool(
                    () -> new ClientSession(config, true, new Cancellation(), host.ids()),
                    host.nodes(),
                    host::send,
                    host.alarms(),
                    Runnable::run);
        }

        public void execute(Operation operation, Consumer<Outcome> onOutcome) {
            host.report(sessions.execute(operation, config.operationNanos()), onOutcome);
        }
    }

    private final NodeId self;
    private final Host host;
    private final BiConsumer<KvRequest, Consumer<KvReply>> server;
    private final RequestPath path;

    /** @param server passes a request to this node's server, and its reply to the given receiver */
    public ThreadlessRequestPath(NodeId self, Host host, BiConsumer<KvRequest, Consumer<KvReply>> server) {
        this.self = self;
        this.host = host;
        this.server = server;
        path = new RequestPath(
                self, new RequestPath.Ports(this::send, host.nodes(), host.ids(), host.alarms(), host.alarms()));
    }

    private CompletableFuture<KvReply> send(Attempt attempt) {
        if (!attempt.to().equals(self)) {
            return host.send(attempt);
        }
        CompletableFuture<KvReply> reply = new CompletableFuture<>();
        server.accept(attempt.request(), reply::complete);
        return reply;
    }

    /**
     * Directs the requests to the node's current leader. Call this after each input of the node.
     *
     * @param retries runs the retries that a new leader causes
     */
    public void observe(RaftNode node, Consumer<Runnable> retries) {
        path.observe(node, retries::accept);
    }

    /** Runs the operation of an HTTP client. */
    public void execute(Operation operation, long nanosMax, Consumer<Outcome> onOutcome) {
        host.report(path.execute(operation, nanosMax), onOutcome);
    }

    /** Handles an RPC of a Java client or of another node. */
    public void call(KvRequest request, RpcOptions options, Consumer<KvReply> onReply) {
        host.report(path.call(request, options), onReply);
    }
}
