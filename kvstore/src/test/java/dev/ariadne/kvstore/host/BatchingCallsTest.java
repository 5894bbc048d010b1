package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test decides when the senders run. The fake server replies to each request with its attempt number. */
@Tag("live")
class BatchingCallsTest {
    private static final NodeId SERVER = NodeId.of(1);
    private static final long LONG = TimeUnit.HOURS.toNanos(1);
    private static final Get GET = new Get(Bytes.utf8("key"));

    private final Queue<Runnable> senders = new ConcurrentLinkedQueue<>();
    private final List<Integer> sizes = new ArrayList<>();
    private final List<KvRequest.Body> alone = new ArrayList<>();

    /** Actions to run while the next batches are in flight, one per batch. */
    private final Queue<Runnable> meanwhile = new ArrayDeque<>();

    private final BatchingCalls calls = new BatchingCalls(
            attempt -> {
                alone.add(attempt.request().body());
                return new CompletableFuture<>();
            },
            (attempts, batch) -> {
                sizes.add(attempts.size());
                Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
                return attempts.stream()
                        .map(attempt -> done(attempt.request().id().attempt()))
                        .toList();
            },
            senders::add);

    private final List<CompletableFuture<KvReply>> replies = new ArrayList<>();

    @Test
    void waiting_calls_are_sent_together_and_each_gets_its_own_reply() {
        ask(600, GET, LONG);
        send();
        assertThat(sizes).containsExactly(256, 256, 88);
        assertThat(replies)
                .map(CompletableFuture::join)
                .isEqualTo(LongStream.rangeClosed(1, 600)
                        .mapToObj(BatchingCallsTest::done)
                        .toList());
    }

    @Test
    @OnMachine
    void at_most_two_batches_are_in_flight() {
        meanwhile.add(() -> {
            ask(2, GET, LONG);
            send();
        });
        meanwhile.add(() -> {
            ask(3, GET, LONG);
            send();
            ask(4, GET, LONG);
        });
        ask(1, GET, LONG);
        send();
        assertThat(sizes).containsExactly(1, 2, 7);
    }

    @Test
    void batches_respect_the_size_limit_and_large_puts_and_watches_are_sent_alone() {
        Watch watch = new Watch(Bytes.EMPTY, 0, 1, LONG);
        ask(1, put(70_000), LONG);
        ask(1, watch, LONG);
        ask(5, put(30_000), LONG);
        send();
        assertThat(alone).containsExactly(put(70_000), watch);
        assertThat(sizes).containsExactly(2, 2, 1);
    }

    @Test
    @OnMachine
    void call_that_times_out_in_the_queue_is_never_sent() {
        for (int i = 0; i < 3; i++) {
            ask(1, GET, 1);
            assertThat(replies.get(i).join()).isInstanceOf(KvReply.Unknown.class);
            send();
        }
        ask(2, GET, LONG);
        send();
        assertThat(sizes).containsExactly(2);
    }

    @Test
    void denial_reaches_every_caller_and_does_not_block_later_batches() {
        for (int i = 0; i < 3; i++) {
            meanwhile.add(() -> {
                throw new DeniedException("no token");
            });
            ask(2, GET, LONG);
            send();
        }
        assertThat(sizes).containsExactly(2, 2, 2);
        assertThat(replies)
                .allSatisfy(reply -> assertThatThrownBy(reply::join).hasCauseInstanceOf(DeniedException.class));
    }

    private void ask(int times, KvRequest.Body body, long nanosMax) {
        for (int i = 0; i < times; i++) {
            replies.add(calls.callAsync(SERVER, new KvRequest(new RequestId(1, replies.size() + 1L), body), nanosMax));
        }
    }

    private void send() {
        while (!senders.isEmpty()) {
            senders.remove().run();
        }
    }

    private static InSession put(int bytes) {
        return new InSession(1, 1, new Put(GET.key(), Bytes.wrap(new byte[bytes])));
    }

    private static KvReply done(long attempt) {
        return new KvReply.Done(new RequestId(1, attempt), new Result.Written(attempt));
    }
}
