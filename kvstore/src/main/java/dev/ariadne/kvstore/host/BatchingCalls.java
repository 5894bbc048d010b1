package dev.ariadne.kvstore.host;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.Batch;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A transport that combines concurrent updates and gets into batched HTTP requests. A call is sent immediately unless
 * the maximum number of batches is already in flight to its server. Calls that had to wait are sent together, so
 * batches grow with the load and no timer is needed.
 *
 * <p>This class is thread-safe. It uses the threads and connections of its {@link HttpCalls}.
 */
public final class BatchingCalls implements Calls, AsyncCalls {
    /**
     * The maximum number of batches in flight to one server. The server can read one batch while it syncs the previous
     * batch.
     */
    private static final int UNDER_WAY_MAX = 2;

    /** The maximum total size of the requests in a batch. A larger request is sent on its own. */
    private static final int BYTES_MAX = 64 << 10;

    /** After this time, a batch no longer counts as in flight, so that a dead connection does not block its server's queue. */
    private static final long SLOT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** Sends a batch at most once. */
    interface BatchSender {
        /** Returns one reply per request, in request order. It throws the same exceptions as {@link Calls#call}. */
        List<KvReply> carry(List<Attempt> attempts, Bytes batch);
    }

    private record Call(Attempt attempt, Bytes form, long queuedAt, CompletableFuture<KvReply> reply) {
        /** A call through the public methods must not get the options of other calls. */
        boolean isDirect() {
            return attempt.options().isDefault();
        }
    }

    /** The owner of the threads and connections, or null in a test. */
    final @Nullable HttpCalls http;

    private final Function<Attempt, CompletableFuture<KvReply>> alone;
    private final BatchSender carrier;
    private final Executor senders;
    private final CallbackExecutor callbacks;
    private final Map<NodeId, ServerQueue> lanes = new ConcurrentHashMap<>();

    /** Creates a transport to the same servers as {@code http}. The servers must support {@code POST /v1/batch}. */
    public BatchingCalls(HttpCalls http) {
        this(http::sendAsync, http.carrier(), http.threads, http);
    }

    BatchingCalls(Function<Attempt, CompletableFuture<KvReply>> alone, BatchSender carrier, Executor senders) {
        this(alone, carrier, senders, null);
    }

    private BatchingCalls(
            Function<Attempt, CompletableFuture<KvReply>> alone,
            BatchSender carrier,
            Executor senders,
            @Nullable HttpCalls http) {
        this.http = http;
        this.senders = senders;
        callbacks = new CallbackExecutor(senders);
        this.alone = alone;
        this.carrier = carrier;
    }

    @Override
    public KvReply call(NodeId to, KvRequest request, long nanosMax) {
        try {
            return callAsync(to, request, nanosMax).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof DeniedException denied ? denied : e;
        }
    }

    @Override
    public CompletableFuture<KvReply> callAsync(NodeId to, KvRequest request, long nanosMax) {
        Attempt attempt = Attempt.direct(to, request, nanosMax);
        Bytes form = KvCodec.encode(request);
        return isBatched(attempt, form)
                ? enqueue(attempt, form).completeOnTimeout(attempt.unknown(), nanosMax, TimeUnit.NANOSECONDS)
                : alone.apply(attempt);
    }

    /** Sends an attempt for a caller with its own timer. The wait in the queue can delay the reply beyond the attempt's timeout. */
    CompletableFuture<KvReply> sendAsync(Attempt attempt) {
        Bytes form = KvCodec.encode(attempt.request());
        return isBatched(attempt, form) ? enqueue(attempt, form) : alone.apply(attempt);
    }

    private static boolean isBatched(Attempt attempt, Bytes form) {
        return Batch.takes(attempt.request().body()) && form.length() <= BYTES_MAX;
    }

    private CompletableFuture<KvReply> enqueue(Attempt attempt, Bytes form) {
        CompletableFuture<KvReply> reply = new CompletableFuture<>();
        lanes.computeIfAbsent(attempt.to(), server -> new ServerQueue())
                .add(new Call(attempt, form, System.nanoTime(), reply));
        return reply;
    }

    /** The queue of calls to one server. */
    private final class ServerQueue {
        /** This field and the next two are guarded by {@code this}. */
        private final Queue<Call> waiting = new ArrayDeque<>();

        private int underWay;

        /** Whether a sender has been scheduled but has not yet taken the waiting calls. */
        private boolean isGathering;

        synchronized void add(Call call) {
            waiting.add(call);
            sendNext();
        }

        private synchronized void sendNext() {
            if (underWay < UNDER_WAY_MAX && !isGathering && !waiting.isEmpty()) {
                underWay++;
                isGathering = true;
                senders.execute(this::send);
            }
        }

        private void send() {
            List<Call> calls = take();
            sendNext();
            List<Attempt> attempts = Lists.transform(calls, Call::attempt);
            long overdueNanos =
                    attempts.stream().mapToLong(Attempt::overdueNanos).max().orElse(0);
            CompletableFuture<Boolean> slot = new CompletableFuture<>();
            var unused = slot.completeOnTimeout(true, Math.min(overdueNanos, SLOT_NANOS_MAX), TimeUnit.NANOSECONDS)
                    .thenRun(this::freeSlot);
            List<Runnable> completions = new ArrayList<>(calls.size());
            try {
                Bytes batch = Batch.join(Lists.transform(calls, Call::form));
                List<KvReply> replies = calls.isEmpty() ? List.of() : carrier.carry(attempts, batch);
                Streams.forEachPair(
                        calls.stream(),
                        replies.stream(),
                        (call, reply) -> completions.add(() -> call.reply.complete(reply)));
            } catch (RuntimeException e) {
                calls.forEach(call -> completions.add(() -> call.reply.completeExceptionally(e)));
            }
            slot.complete(true); // a callback may wait for another call
            callbacks.runAll(completions);
        }

        private synchronized void freeSlot() {
            underWay--;
            sendNext();
        }

        /** Takes the next batch from the queue. An overdue call is refused, because its client has already tried again. So is a call of a closed client. */
        private synchronized List<Call> take() {
            isGathering = false;
            List<Call> calls = new ArrayList<>();
            long now = System.nanoTime();
            int room = BYTES_MAX;
            while (calls.size() < Batch.SIZE_MAX
                    && !waiting.isEmpty()
                    && waiting.element().form.length() <= room
                    && (calls.isEmpty()
                            || calls.get(0).isDirect() == waiting.element().isDirect())) {
                Call call = waiting.remove();
                if (now - call.queuedAt >= call.attempt.overdueNanos()
                        || call.attempt.cancellation().isCancelled()) {
                    callbacks.execute(() -> call.reply.complete(call.attempt.refused(KvReply.Reason.BUSY)));
                } else if (!call.reply.isDone()) {
                    calls.add(call);
                    room -= call.form.length();
                }
            }

            return calls;
        }
    }
}
