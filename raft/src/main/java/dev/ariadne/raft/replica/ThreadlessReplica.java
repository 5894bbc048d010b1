package dev.ariadne.raft.replica;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.wiring.HostedService;
import dev.ariadne.raft.wiring.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The service of a {@link Replica} without its threads, for a simulator. The owner takes the place of the node loop: it
 * passes the inputs to {@link #service}, and flushes the service after each input and each request. Requests end
 * during those calls.
 */
@Internal
public final class ThreadlessReplica<R extends @Nullable Object> {
    private final Requests requests;
    private final ReplicaService<R> service;

    /** The settings that {@link Replica.Builder} calls {@code maxSessions}, {@code maxPending} and {@code timeout}. */
    public record Limits(int sessionsMax, int pendingMax, Duration timeout) {}

    /** The receivers of a request's outcome. An exception from them is lost. */
    public record Caller<T extends @Nullable Object>(Consumer<T> onResult, Consumer<ReplicaException> onFailure) {}

    /** Recovers the node through its host. */
    public ThreadlessReplica(
            NodeId id, ReplicatedState<R> state, ReplicaHost host, RaftNodeConfig config, Limits limits)
            throws IOException {
        requests = new Requests(id, limits.pendingMax(), limits.timeout(), Runnable::run, () -> {}, host::now);
        NodeLog silent = new NodeLog((level, message, fields) -> {});
        var listeners = new ReplicaService.Listeners(silent, change -> {}, Runnable::run, () -> {});
        service = new ReplicaService<>(
                new AppliedState<>(state), host, config, limits.sessionsMax(), requests, listeners);
    }

    public HostedService service() {
        return service;
    }

    /** Fails the requests that have reached their deadline. */
    public void expireRequests() {
        requests.expire();
    }

    public void submit(Bytes command, Caller<R> caller) {
        report(service.submit(command), caller);
    }

    /** @param id the caller's ID, or null to generate one */
    public void execute(@Nullable RequestId id, Bytes command, Caller<R> caller) {
        report(service.execute(id, command), caller);
    }

    public <T> void read(Supplier<T> query, Caller<T> caller) {
        report(service.read(query), caller);
    }

    /** The result is the ID of the changed member. */
    public void change(MemberChange change, Caller<NodeId> caller) {
        report(service.change(change).thenApply(done -> change.member()), caller);
    }

    /** @param to the new leader, or null for the voter that can take over soonest */
    public void transferLeadership(@Nullable NodeId to, Caller<Integer> caller) {
        report(service.transferLeadership(to), caller);
    }

    private static <T extends @Nullable Object> void report(CompletableFuture<T> request, Caller<T> caller) {
        var unused = request.whenComplete((result, thrown) -> {
            if (thrown == null) {
                caller.onResult().accept(result);
            } else {
                caller.onFailure().accept((ReplicaException)
                        (thrown instanceof CompletionException ? thrown.getCause() : thrown));
            }
        });
    }
}
