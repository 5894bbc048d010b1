package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.junit.OnMachine;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Passes requests from an event loop to a fake node, which replies at the end of each iteration unless it has stopped.
 */
@Tag("live")
@OnMachine
class RequestBridgeTest implements NodeLoop.Node, RequestBridge.Server {
    private static final KvReply.Reason BUSY = KvReply.Reason.BUSY;
    private static final KvReply.Reason STOPPED = KvReply.Reason.STOPPED;

    private final DefaultEventExecutor front = new DefaultEventExecutor();
    private final NodeLoop loop = new NodeLoop("node", (reason, bug) -> {});
    private final RequestBridge handover = new RequestBridge(front, loop, this);
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean stopped;

    @AfterEach
    void stop() {
        loop.close();
        front.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void round_becomes_one_input_and_its_replies_return_together() throws Exception {
        List<CompletableFuture<KvReply>> replies = onFront(() -> List.of(ask(1), ask(2), ask(3)));
        onFront(() -> true); // waits for the round to end
        assertThat(loop.queued()).isEqualTo(1);
        List<CompletableFuture<Boolean>> last = new ArrayList<>();
        for (CompletableFuture<KvReply> reply : replies) {
            last.add(reply.thenApply(
                    given -> front.inEventLoop() && replies.stream().anyMatch(each -> !each.isDone())));
        }
        CompletableFuture<Integer> pending =
                replies.get(0).thenApply(given -> front.pendingTasks()); // no other task delivers replies
        loop.start(this);
        assertThat(last.get(0).get())
                .as("on the event loop, before the other replies")
                .isTrue();
        assertThat(pending.get()).isZero();
        for (int i = 0; i < 3; i++) {
            assertThat(replies.get(i).get()).isEqualTo(new KvReply.Unknown(new RequestId(1, i + 1)));
        }
    }

    @Test
    void long_round_is_passed_on_in_growing_parts_before_it_ends() throws Exception {
        List<CompletableFuture<KvReply>> replies = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            List<Integer> partsEndAt = onFront(() -> askMany(200, replies));
            assertThat(partsEndAt).containsExactly(64, 192);
        }
        loop.start(this);
        for (int i = 0; i < replies.size(); i++) {
            assertThat(replies.get(i).get()).isEqualTo(new KvReply.Unknown(new RequestId(1, i + 1)));
        }
    }

    /** Submits requests, and returns how many had been submitted each time the node loop received an input. */
    private List<Integer> askMany(int count, List<CompletableFuture<KvReply>> replies) {
        List<Integer> inputs = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            int before = loop.queued();
            replies.add(ask(replies.size() + 1L));
            if (loop.queued() > before) {
                inputs.add(i);
            }
        }
        return inputs;
    }

    @Test
    void each_round_becomes_a_separate_input() throws Exception {
        onFront(() -> ask(1));
        onFront(() -> ask(2));
        onFront(() -> true);
        assertThat(loop.queued()).isEqualTo(2);
    }

    @Test
    void request_is_refused_if_the_node_loop_rejects_the_input() throws Exception {
        loop.close();
        CompletableFuture<KvReply> reply = onFront(() -> ask(1));
        assertThat(reply.get()).isEqualTo(new KvReply.Refused(new RequestId(1, 1), BUSY, null));
    }

    @Test
    void request_that_is_still_queued_when_the_node_stops_gets_a_reply() throws Exception {
        CompletableFuture<KvReply> reply = onFront(() -> ask(1));
        onFront(() -> true);
        loop.fail("it fails before its first turn", null);
        loop.start(this);
        assertThat(reply.get()).isEqualTo(new KvReply.Refused(new RequestId(1, 1), STOPPED, null));
    }

    private CompletableFuture<KvReply> ask(long attempt) {
        return handover.call(new KvRequest(new RequestId(1, attempt), new Get(Bytes.utf8("key"))));
    }

    private <T> T onFront(Callable<T> task) throws Exception {
        return front.submit(task).get();
    }

    @Override
    public void request(long now, KvRequest request, Consumer<KvReply> reply) {
        if (stopped) {
            reply.accept(new KvReply.Refused(request.id(), STOPPED, null));
        } else {
            waiting.add(() -> reply.accept(new KvReply.Unknown(request.id())));
        }
    }

    @Override
    public void flush() {
        waiting.forEach(Runnable::run);
        waiting.clear();
        handover.deliver();
    }

    @Override
    public void wake(long now) {}

    @Override
    public long nextWake() {
        return Long.MAX_VALUE;
    }

    @Override
    public @Nullable String failure() {
        return null;
    }

    @Override
    public void stop(String reason) {
        stopped = true;
    }
}
