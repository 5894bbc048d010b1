package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.membership.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes an RPC on this node, or forwards it if its sender cannot reach the leader. Thread-safe.
 *
 * <p>A request is forwarded at most once, and only after this node has refused it, so it is never duplicated. The
 * forwarded request does not permit further forwarding, so it cannot circle among nodes that disagree about the leader.
 */
final class RpcForwarder {
    /** Shorter than a client's usual attempt, so that its retry is forwarded on a new connection. */
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final NodeId self;
    private final Supplier<@Nullable NodeId> leader;
    private final Function<Attempt, CompletableFuture<KvReply>> transport;
    private final PendingCommands pending = new PendingCommands();
    private final Alarms alarms;

    /** The forwarded requests in flight, oldest first. */
    private final Map<CompletableFuture<KvReply>, Attempt> forwarded =
            Collections.synchronizedMap(new LinkedHashMap<>());

    /** @param transport reaches this node and the other nodes */
    RpcForwarder(
            NodeId self,
            Supplier<@Nullable NodeId> leader,
            Function<Attempt, CompletableFuture<KvReply>> transport,
            Alarms alarms) {
        this.self = self;
        this.leader = leader;
        this.transport = transport;
        this.alarms = alarms;
    }

    CompletableFuture<KvReply> call(KvRequest request, RpcOptions options) {
        CompletableFuture<KvReply> reply = callHere(request, options)
                .thenCompose(local -> local instanceof KvReply.Refused refused
                        ? forward(request, options, refused)
                        : CompletableFuture.completedFuture(local));
        limitWait(request, reply, leader.get(), options.waitNanos());
        return reply;
    }

    /** A sender without options may use one client ID for concurrent commands, so its equal commands need not be retries. */
    private CompletableFuture<KvReply> callHere(KvRequest request, RpcOptions options) {
        Attempt attempt = Attempt.direct(self, request, options.waitNanos());
        return !(request.body() instanceof Read) && !options.isDefault() && self.equals(leader.get())
                ? pending.submit(request, () -> transport.apply(attempt))
                : transport.apply(attempt);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private CompletableFuture<KvReply> forward(KvRequest request, RpcOptions options, KvReply.Refused local) {
        // A follower that is too far behind for a read gives no hint, so the sender could not follow one.
        boolean isBehind = local.leader() == null
                && local.reason() == KvReply.Reason.NOT_LEADER
                && !options.forwardTo().isEmpty();
        NodeId to = isBehind ? leader.get() : local.leader();
        if (to == null
                || to.equals(self)
                || local.reason().isFinal()
                || !(isBehind || options.forwardTo().contains(to))) {
            return CompletableFuture.completedFuture(local);
        }
        long nanos = options.waitNanos();
        Attempt attempt = new Attempt(
                to, request, Math.min(nanos, OVERDUE_NANOS), nanos, new RpcOptions(nanos, List.of()), error -> {});
        CompletableFuture<KvReply> sent = transport.apply(attempt);
        forwarded.put(sent, attempt);
        return sent.whenComplete((reply, error) -> forwarded.remove(sent))
                .thenApply(
                        reply -> reply instanceof KvReply.Refused refused && refused.reason() == KvReply.Reason.STOPPED
                                ? local // the sender would otherwise conclude that this node has stopped
                                : reply);
    }

    /**
     * Ends the requests that wait for an earlier leader, so that their clients retry. An administrative request keeps
     * waiting, because it may have caused the change.
     */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    void onNewLeader(@Nullable NodeId elected) {
        Map<CompletableFuture<KvReply>, Attempt> inFlight = new LinkedHashMap<>();
        forwarded.forEach(inFlight::put); // callbacks must run outside the map's lock
        inFlight.forEach((reply, attempt) -> {
            if (elected != null
                    && !elected.equals(attempt.to())
                    && !(attempt.request().body() instanceof Administration)) {
                reply.complete(attempt.unknown());
            }
        });
    }

    /** Ends the wait with an unknown outcome. Beyond the default time, a request waits only while its leader remains. */
    private void limitWait(KvRequest request, CompletableFuture<KvReply> reply, @Nullable NodeId awaited, long nanos) {
        long step = Math.min(nanos, RpcOptions.DEFAULT.waitNanos());
        Runnable check = () -> {
            if (step < nanos && awaited != null && awaited.equals(leader.get())) {
                limitWait(request, reply, awaited, nanos - step);
            } else {
                reply.complete(new KvReply.Unknown(request.id()));
            }
        };
        var unused = reply.thenRun(alarms.set(check, step));
    }

    void close() {
        alarms.close();
    }
}
