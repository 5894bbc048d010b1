package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One transmission of a request by the store's own transports.
 *
 * @param overdueNanos the time after which the client tries again, and the transport distrusts the connection
 * @param nanosMax how long the transport still accepts the reply
 * @param errors receives the reason if the attempt ends without a reply from the server
 * @param cancellation aborts the transmission if its client is closed
 */
record Attempt(
        NodeId to,
        KvRequest request,
        long overdueNanos,
        long nanosMax,
        RpcOptions options,
        Consumer<IOException> errors,
        Cancellation cancellation) {
    /** Creates an attempt that is never aborted. */
    Attempt(
            NodeId to,
            KvRequest request,
            long overdueNanos,
            long nanosMax,
            RpcOptions options,
            Consumer<IOException> errors) {
        this(to, request, overdueNanos, nanosMax, options, errors, new Cancellation());
    }

    /** Returns an attempt with a single timeout, which the receiver does not forward. */
    static Attempt direct(NodeId to, KvRequest request, long nanosMax) {
        return new Attempt(to, request, nanosMax, nanosMax, RpcOptions.DEFAULT, error -> {});
    }

    /** Returns the first attempt of a batch, with timeouts and options that satisfy all of its attempts. */
    static Attempt combine(List<Attempt> batch) {
        long overdueNanos = 0;
        long nanosMax = 0;
        long waitNanos = 0;
        Set<NodeId> forwardTo = new TreeSet<>();
        for (Attempt attempt : batch) {
            overdueNanos = Math.max(overdueNanos, attempt.overdueNanos);
            nanosMax = Math.max(nanosMax, attempt.nanosMax);
            waitNanos = Math.max(waitNanos, attempt.options.waitNanos());
            forwardTo.addAll(attempt.options.forwardTo());
        }
        Attempt first = batch.get(0);
        RpcOptions options = new RpcOptions(waitNanos, List.copyOf(forwardTo));
        boolean hasOneClient = batch.stream().allMatch(attempt -> attempt.cancellation.equals(first.cancellation));
        Cancellation cancellation = hasOneClient ? first.cancellation : new Cancellation();
        return new Attempt(first.to, first.request, overdueNanos, nanosMax, options, first.errors, cancellation);
    }

    KvReply refused(KvReply.Reason reason) {
        return new KvReply.Refused(request.id(), reason, null);
    }

    KvReply unknown() {
        return new KvReply.Unknown(request.id());
    }
}
