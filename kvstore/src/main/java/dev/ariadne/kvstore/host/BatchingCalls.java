package dev.ariadne.kvstore.host;

import com.google.common.collect.Lists;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.Batch;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A transport that combines concurrent updates and gets into batched HTTP requests. A call is sent immediately unless
 * the maximum number of batches is already in flight to its server. Calls that had to wait are sent together, so
 * batches grow with the load and no timer is needed.
 *
 * <p>This class is thread-safe. Its threads exit after they have been idle for a minute.
 */
public final class BatchingCalls implements Calls, AsyncCalls {
    /**
     * The maximum number of batches in flight to one server. The server can read one batch while it syncs the previous
     * batch.
     */
    private static final int UNDER_WAY_MAX = 2;

    /** The maximum total size of the requests in a batch. A larger request is sent on its own. */
    private static final int BYTES_MAX = 64 << 10;

    /** Sends a batch at most once. */
    interface BatchSender {
        /** Returns one reply per request, in request order. It throws the same exceptions as {@link Calls#call}. */
        List<KvReply> carry(NodeId to, List<KvRequest> requests, Bytes batch, long nanosMax);
    }

    private record Call(KvRequest request, Bytes form, long nanosMax, CompletableFuture<KvReply> reply) {}

    private final AsyncCalls alone;
    private final BatchSender carrier;
    private final Executor senders;
    private final Map<NodeId, ServerQueue> lanes = new ConcurrentHashMap<>();

    /** Creates a transport to the same servers as {@code http}. The servers must support {@code POST /v1/batch}. */
    public BatchingCalls(HttpCalls http) {
        this(http, http.carrier(), Executors.newCachedThreadPool(new DefaultThreadFactory("kv-batches", true)));
    }

    BatchingCalls(AsyncCalls alone, BatchSender carrier, Executor senders) {
        this.senders = senders;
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
        Bytes form = KvCodec.encode(request);
        if (!Batch.takes(request.body()) || form.length() > BYTES_MAX) {
            return alone.callAsync(to, request, nanosMax);
        }
        CompletableFuture<KvReply> reply = new CompletableFuture<>();
        lanes.computeIfAbsent(to, ServerQueue::new).add(new Call(request, form, nanosMax, reply));
        return reply.completeOnTimeout(new KvReply.Unknown(request.id()), nanosMax, TimeUnit.NANOSECONDS);
    }

    /** The queue of calls to one server. */
    private final class ServerQueue {
        private final NodeId server;

        /** This field and the next two are guarded by {@code this}. */
        private final Queue<Call> waiting = new ArrayDeque<>();

        private int underWay;

        /** Whether a sender has been scheduled but has not yet taken the waiting calls. */
        private boolean isGathering;

        ServerQueue(NodeId server) {
            this.server = server;
        }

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
            long nanosMax = calls.stream().mapToLong(Call::nanosMax).max().orElse(0);
            List<KvRequest> requests = Lists.transform(calls, Call::request);
            CompletableFuture<List<KvReply>> answer = new CompletableFuture<>();
            // The timeout frees the slot even if the server stalls in the middle of its response.
            var unused = answer.completeOnTimeout(HttpCalls.unknown(requests), nanosMax, TimeUnit.NANOSECONDS)
                    .whenComplete((replies, error) -> ended(calls, replies, error));
            try {
                Bytes batch = Batch.join(Lists.transform(calls, Call::form));
                answer.complete(calls.isEmpty() ? List.of() : carrier.carry(server, requests, batch, nanosMax));
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        }

        /** Takes the next batch from the queue, skipping calls that have timed out. */
        private synchronized List<Call> take() {
            isGathering = false;
            List<Call> calls = new ArrayList<>();
            int room = BYTES_MAX;
            while (calls.size() < Batch.SIZE_MAX
                    && !waiting.isEmpty()
                    && waiting.element().form.length() <= room) {
                Call call = waiting.remove();
                if (!call.reply.isDone()) {
                    calls.add(call);
                    room -= call.form.length();
                }
            }

            return calls;
        }

        /**
         * Frees the slot before completing the futures, because their callbacks may be slow or may wait for another
         * call.
         */
        private void ended(List<Call> calls, List<KvReply> replies, @Nullable Throwable error) {
            synchronized (this) {
                underWay--;
            }
            sendNext();
            for (int i = 0; i < calls.size(); i++) {
                if (error == null) {
                    calls.get(i).reply.complete(replies.get(i));
                } else {
                    calls.get(i).reply.completeExceptionally(error);
                }
            }
        }
    }
}
