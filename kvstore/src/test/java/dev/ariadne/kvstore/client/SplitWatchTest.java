package dev.ariadne.kvstore.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the requests of a client that sends a long watch in parts. */
class SplitWatchTest {
    private static final long SECOND = 1_000_000_000;
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Result CHANGE = new Result.Changes(List.of(new Result.Change(KEY, KEY, 50)), 50);

    private final KvClient client = new KvClient(
            new ClientConfig(List.of(NodeId.of(1), NodeId.of(2)), 5 * SECOND, SECOND, 1, SECOND, false),
            7,
            new SplittableRandom(1));
    private long now;

    @BeforeEach
    void split_watches() {
        client.useForwarding();
    }

    @Test
    void each_request_continues_after_the_previous_result_until_the_wait_is_over() {
        Send first = start(5 * SECOND);
        assertThat(first.request().body()).isEqualTo(watch(3, 2 * SECOND));
        now = 2 * SECOND;
        Send second = (Send) reply(first, nothingUntil(10)).orElseThrow();
        assertThat(second.request().body()).isEqualTo(watch(10, 2 * SECOND));
        now = 4 * SECOND;
        Send third = (Send) reply(second, nothingUntil(20)).orElseThrow();
        assertThat(third.request().body()).isEqualTo(watch(20, SECOND));
        now = 5 * SECOND;
        assertThat(reply(third, nothingUntil(30))).contains(new Finish(new Outcome.Done(nothingUntil(30))));
    }

    @Test
    void watch_leaves_a_node_that_falls_silent_and_keeps_its_revision() {
        Send first = start(Long.MAX_VALUE);
        now = 2 * SECOND;
        Send silent = (Send) reply(first, nothingUntil(10)).orElseThrow();
        Send retry = (Send) nextAction();
        assertThat(now).isLessThan(6 * SECOND);
        assertThat(retry.to()).isNotEqualTo(silent.to());
        assertThat(retry.request().body()).isEqualTo(watch(10, 2 * SECOND));
        assertThat(reply(retry, CHANGE)).contains(new Finish(new Outcome.Done(CHANGE)));

        for (int i = 0; i < 10; i++) {
            Send next = start(SECOND);
            assertThat(next.to()).as("the next watches avoid the silent node").isEqualTo(retry.to());
            assertThat(reply(next, CHANGE)).containsInstanceOf(Finish.class);
        }
    }

    @Test
    void watch_ends_if_the_node_does_not_wait() {
        assertThat(reply(start(30 * SECOND), nothingUntil(10)))
                .contains(new Finish(new Outcome.Done(nothingUntil(10))));
    }

    @Test
    void late_result_of_an_earlier_attempt_does_not_end_the_watch() {
        Send slow = start(30 * SECOND);
        assertThat(nextAction()).isInstanceOf(Send.class);
        Send next = (Send) reply(slow, nothingUntil(10)).orElseThrow();
        assertThat(next.request().body()).isEqualTo(watch(10, 2 * SECOND));
    }

    @Test
    void longer_wait_ends_at_the_limit_of_a_node() {
        Action action = start(3_600 * SECOND);
        while (action instanceof Send send) {
            now += ((Watch) send.request().body()).waitNanos();
            action = reply(send, nothingUntil(10)).orElseThrow();
        }
        assertThat(action).isEqualTo(new Finish(new Outcome.Done(nothingUntil(10))));
        assertThat(now).isEqualTo(55 * SECOND);
    }

    @Test
    void watch_without_any_reply_ends_at_its_deadline() {
        Action action = start(30 * SECOND);
        while (action instanceof Send) {
            action = nextAction();
        }
        assertThat(action).isEqualTo(new Finish(new Outcome.Unknown()));
        assertThat(now).isEqualTo(35 * SECOND);
    }

    private static Watch watch(long after, long waitNanos) {
        return new Watch(KEY, after, 10, waitNanos);
    }

    private static Result nothingUntil(long revision) {
        return new Result.Changes(List.of(), revision);
    }

    private Send start(long waitNanos) {
        return (Send) client.start(now, watch(3, waitNanos)).orElseThrow();
    }

    private Optional<Action> reply(Send send, Result result) {
        return client.onReply(now, send.to(), new KvReply.Done(send.request().id(), result));
    }

    private Action nextAction() {
        Optional<Action> action = Optional.empty();
        while (action.isEmpty()) {
            now = client.nextWake();
            action = client.wake(now);
        }
        return action.get();
    }
}
