package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.host.NodeLoop;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Passes requests from an HTTP event loop to the node loop, and passes the replies back.
 *
 * <p>A round is one pass of the event loop over its available input. All requests that it reads in one round become a
 * single input to the node loop. All replies from one iteration of the node loop become a single task for the event
 * loop. One thread wake-up therefore serves many requests. The requests of a long round are passed on in several parts,
 * so that disks and followers can work on one part while the next is read.
 */
final class RequestBridge {
    /** Handles requests on the node loop. */
    interface Server {
        /** @param reply called once on the node loop, during this call or later */
        void request(long now, KvRequest request, Consumer<KvReply> reply);
    }

    /**
     * The number of requests in the first part of a round. Each further part is twice as large, because every part
     * costs a sync.
     */
    private static final int FIRST_PART = 64;

    private record Call(KvRequest request, CompletableFuture<KvReply> reply) {}

    private record Completion(CompletableFuture<KvReply> to, KvReply reply) {}

    private final EventExecutor front;
    private final NodeLoop loop;

    /** Used only on {@link #loop}. */
    private final Server server;

    /**
     * The requests of this round that have not been passed on yet. This field and the next are used only on
     * {@link #front}.
     */
    private List<Call> asked = new ArrayList<>();

    /** The size of the next part, or zero between rounds. */
    private int partSize;

    /** The replies of the current iteration. Used only on {@link #loop}. */
    private List<Completion> answered = new ArrayList<>();

    RequestBridge(EventExecutor front, NodeLoop loop, Server server) {
        this.front = front;
        this.loop = loop;
        this.server = server;
    }

    /** Returns whether the calling thread is this object's event loop. */
    boolean isHere() {
        return front.inEventLoop();
    }

    /**
     * Submits a request. The future completes on the same event loop. Call this only if {@link #isHere} returns true.
     */
    CompletableFuture<KvReply> call(KvRequest request) {
        if (partSize == 0) {
            front.execute(this::endRound); // runs after all available input has been read
            partSize = FIRST_PART;
        }
        CompletableFuture<KvReply> reply = new CompletableFuture<>();
        asked.add(new Call(request, reply));
        if (asked.size() == partSize) {
            partSize *= 2;
            handOver();
        }
        return reply;
    }

    private void endRound() {
        partSize = 0;
        if (!asked.isEmpty()) {
            handOver();
        }
    }

    private void handOver() {
        List<Call> part = asked;
        asked = new ArrayList<>(part.size());
        if (!loop.bring(now -> take(now, part))) {
            part.forEach(
                    call -> call.reply.complete(new KvReply.Refused(call.request.id(), KvReply.Reason.BUSY, null)));
        }
    }

    private void take(long now, List<Call> part) {
        for (Call call : part) {
            server.request(now, call.request, reply -> answered.add(new Completion(call.reply, reply)));
        }
        deliver(); // a stopped node runs no further iteration that would deliver the replies
    }

    /**
     * Passes the collected replies to the event loop. Call this after each iteration of the node loop, and when the
     * node stops.
     */
    void deliver() {
        if (!answered.isEmpty()) {
            List<Completion> turn = answered;
            answered = new ArrayList<>(turn.size());
            front.execute(() -> turn.forEach(each -> each.to.complete(each.reply)));
        }
    }
}
