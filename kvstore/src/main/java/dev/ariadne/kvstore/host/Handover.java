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
 * Where an event loop hands requests over to the node's loop, and gets the replies. All that was read in a round of the one is a single
 * input to the other, and all that is answered in a turn of that is a single task for the first, so that one wake-up of
 * a thread serves many. A long round is handed over in parts, so that disks and followers work on one while the next is read.
 */
final class Handover {
    /** Takes requests on the node's loop. */
    interface Server {
        /** @param reply gets one reply, within this call or later, on that loop */
        void request(long now, KvRequest request, Consumer<KvReply> reply);
    }

    /** Requests in the first part of a round. Each further part is twice as long, since every part costs a sync. */
    private static final int FIRST_PART = 64;

    private record Call(KvRequest request, CompletableFuture<KvReply> reply) {}

    private record Answered(CompletableFuture<KvReply> to, KvReply reply) {}

    private final EventExecutor front;
    private final NodeLoop loop;

    /** For {@link #loop} alone. */
    private final Server server;

    /** What the present round has asked and not handed over. Touched by {@link #front} alone, like the next. */
    private List<Call> asked = new ArrayList<>();

    /** How many make the next part; zero between rounds. */
    private int partSize;

    /** What the present turn has answered so far. Touched by {@link #loop} alone. */
    private List<Answered> answered = new ArrayList<>();

    Handover(EventExecutor front, NodeLoop loop, Server server) {
        this.front = front;
        this.loop = loop;
        this.server = server;
    }

    /** Whether this is the place for who calls. */
    boolean isHere() {
        return front.inEventLoop();
    }

    /** Asks; the reply comes on the same thread. Only where {@link #isHere}. */
    CompletableFuture<KvReply> call(KvRequest request) {
        if (partSize == 0) {
            front.execute(this::endRound); // runs when all that has arrived was read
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
            server.request(now, call.request, reply -> answered.add(new Answered(call.reply, reply)));
        }
        deliver(); // of a node that has stopped there is no other turn
    }

    /** Hands out what there is. At the end of each turn of the node's loop, and when it stops. */
    void deliver() {
        if (!answered.isEmpty()) {
            List<Answered> turn = answered;
            answered = new ArrayList<>(turn.size());
            front.execute(() -> turn.forEach(each -> each.to.complete(each.reply)));
        }
    }
}
