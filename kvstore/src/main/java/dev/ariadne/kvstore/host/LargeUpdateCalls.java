package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Update;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Keeps a node from repeating a large update while the leader is still working on an earlier attempt. Thread-safe.
 *
 * <p>The node's client retries after a fixed time, because it cannot distinguish a slow link from a lost request. On a
 * slow link, the copies would take the bandwidth that the first attempt needs. The node knows whether the receiver is
 * still the leader, so this class rejects the retries until the receiver has replied or has lost its leadership.
 */
final class LargeUpdateCalls implements AsyncCalls {
    /** A copy of a smaller update costs little, and recovers sooner from a connection that has failed silently. */
    private static final int SMALL_BYTES_MAX = 16 << 10;

    private record Attempt(NodeId to, KvRequest request) {}

    private final AsyncCalls calls;
    private final Predicate<NodeId> isLeader;
    private final long operationNanos;

    /** The latest unanswered attempt of each client. */
    private final Map<Long, Attempt> pending = new ConcurrentHashMap<>();

    /** @param operationNanos how long an attempt at a large update waits for its reply */
    LargeUpdateCalls(AsyncCalls calls, Predicate<NodeId> isLeader, long operationNanos) {
        this.calls = calls;
        this.isLeader = isLeader;
        this.operationNanos = operationNanos;
    }

    @Override
    public CompletableFuture<KvReply> callAsync(NodeId to, KvRequest request, long nanosMax) {
        if (!(request.body() instanceof InSession command) || valueBytes(command.update()) <= SMALL_BYTES_MAX) {
            return calls.callAsync(to, request, nanosMax);
        }
        long client = request.id().client();
        Attempt earlier = pending.get(client);
        if (earlier != null && earlier.request().body().equals(command) && isLeader.test(earlier.to())) {
            return CompletableFuture.completedFuture(
                    new KvReply.Refused(request.id(), KvReply.Reason.BUSY, earlier.to()));
        }
        Attempt attempt = new Attempt(to, request);
        pending.put(client, attempt);
        return calls.callAsync(to, request, operationNanos)
                .whenComplete((reply, error) -> pending.remove(client, attempt));
    }

    private static int valueBytes(Update update) {
        if (update instanceof IfRevision conditional) {
            return valueBytes(conditional.then());
        } else if (update instanceof IfRevisionIn conditional) {
            return valueBytes(conditional.then());
        } else if (update instanceof CompareAndSet swap) {
            return swap.value().length()
                    + (swap.expected() == null ? 0 : swap.expected().length());
        }
        return update instanceof Put put ? put.value().length() : 0;
    }
}
