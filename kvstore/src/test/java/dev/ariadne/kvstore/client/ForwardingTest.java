package dev.ariadne.kvstore.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.Command.OpenSession;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the choices of a client whose transport lets nodes forward its requests. */
class ForwardingTest {
    private static final long SECOND = 1_000_000_000;
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId UNLISTED = NodeId.of(3);

    private final KvClient client = new KvClient(
            new ClientConfig(List.of(ONE, TWO), 20 * SECOND, SECOND, 1, SECOND, false), 7, new SplittableRandom(1));
    private long now;

    @BeforeEach
    void use_forwarding() {
        client.useForwarding();
    }

    @Test
    void hint_at_an_unlisted_leader_makes_the_same_node_forward() {
        Send first = start();
        assertThat(client.forwardTo(now)).containsExactly(first.to());
        Send second = (Send) redirect(first).orElseThrow();
        assertThat(second.to()).isEqualTo(first.to());
        assertThat(client.forwardTo(now)).contains(UNLISTED);

        assertThat(redirect(second)).as("an earlier version does not forward").isEmpty();
        assertThat(((Send) nextAction()).to()).isNotEqualTo(first.to());
    }

    @Test
    void silent_leader_is_reached_through_another_node_and_tried_again_later() {
        Send first = start();
        Send second = (Send) nextAction();
        assertThat(client.forwardTo(now)).contains(first.to());
        assertThat(succeed(second)).containsInstanceOf(Finish.class);

        now += 5 * SECOND;
        start();
        assertThat(client.forwardTo(now)).doesNotContain(first.to());
    }

    @Test
    void operations_that_are_shorter_than_an_attempt_leave_a_silent_node() {
        Send first = (Send) client.start(now, new OpenSession(), SECOND / 2).orElseThrow();
        assertThat(nextAction()).isEqualTo(new Finish(new Outcome.Unknown()));
        assertThat(start().to()).isNotEqualTo(first.to());
    }

    @Test
    void final_refusal_awaits_the_attempt_at_the_old_leader() {
        for (boolean responds : List.of(true, false)) {
            client.onNewLeader(now, ONE);
            Send first = start();
            Send second = (Send) client.onNewLeader(now, TWO).orElseThrow();
            KvReply.Reason full = KvReply.Reason.STORE_FULL;
            assertThat(client.onReply(
                            now, TWO, new KvReply.Refused(second.request().id(), full, null)))
                    .isEmpty();

            assertThat(responds ? redirect(first).orElseThrow() : nextAction())
                    .isEqualTo(new Finish(responds ? new Outcome.Refused(full) : new Outcome.Unknown()));
        }
    }

    @Test
    void copies_become_rarer_after_each_round_of_timeouts() {
        start();
        List<Long> seconds = new ArrayList<>();
        while (nextAction() instanceof Send) {
            seconds.add(now / SECOND);
        }
        assertThat(seconds).containsExactly(1L, 2L, 4L, 6L, 10L, 14L, 18L);
    }

    @Test
    void announced_leader_gets_a_copy_after_a_time_that_grows_with_the_value() {
        client.onNewLeader(now, TWO);
        for (int seconds = 1; seconds < 5; seconds++) {
            long start = now;
            client.start(now, new InSession(1, 1, new Put(Bytes.EMPTY, Bytes.wrap(new byte[16_000 * (seconds - 1)]))));
            Send copy = (Send) nextAction();
            assertThat(copy.to()).isEqualTo(TWO);
            assertThat((now - start) / SECOND).isEqualTo(seconds);
            succeed(copy);
        }
    }

    @Test
    void every_follower_may_forward_before_a_silent_leader_is_tried_again() {
        client.follow(List.of(ONE, TWO, NodeId.of(4)));
        NodeId silent = start().to();
        Send second = (Send) nextAction();
        KvReply hint = new KvReply.Refused(second.request().id(), KvReply.Reason.NOT_LEADER, silent);
        assertThat(((Send) client.onReply(now, second.to(), hint).orElseThrow()).to())
                .isNotIn(silent, second.to());
    }

    @Test
    void local_leader_gets_no_copy_until_its_leadership_is_in_doubt() {
        client.runInside(TWO);
        client.onNewLeader(now, TWO);
        assertThat(start().to()).isEqualTo(TWO);
        assertThat(nextAction()).isInstanceOf(Finish.class);

        Send first = start();
        assertThat(first.to()).isEqualTo(TWO);
        client.onNewLeader(now, null);
        client.onNewLeader(now, TWO);
        assertThat(nextAction()).isInstanceOf(Send.class);
        assertThat(succeed(first)).containsInstanceOf(Finish.class);
    }

    private Send start() {
        return (Send) client.start(now, new OpenSession()).orElseThrow();
    }

    private Optional<Action> redirect(Send send) {
        return client.onReply(
                now, send.to(), new KvReply.Refused(send.request().id(), KvReply.Reason.NOT_LEADER, UNLISTED));
    }

    private Optional<Action> succeed(Send send) {
        return client.onReply(now, send.to(), new KvReply.Done(send.request().id(), new Result.SessionOpened(1)));
    }

    private Action nextAction() {
        now = client.nextWake();
        return client.wake(now).orElseGet(this::nextAction);
    }
}
