package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.FOUR;
import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.log.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader's check of which members are reachable. */
class RollCallTest {
    private static final Bytes CALL = Bytes.utf8("call");

    private final Cluster cluster = new Cluster(3);
    private final Cluster.Member one = cluster.member(1);

    @Test
    void only_the_leader_is_present_until_members_respond() {
        cluster.elect(1);
        long call = one.raw.callRoll(CALL);
        cluster.drain(one);

        assertThat(call).isPositive();
        assertThat(cluster.wire)
                .allMatch(Heartbeat.class::isInstance)
                .extracting(Message::to)
                .containsExactly(TWO, THREE);
        assertThat(one.raw.present(call)).containsExactly(ONE);
        assertThat(one.reads).isEmpty();

        cluster.settle();
        assertThat(one.raw.present(call)).containsExactly(ONE, TWO, THREE);
        assertThat(one.reads).containsExactly(new ReadState(one.raw.commit(), CALL));
    }

    @Test
    void unreachable_member_is_absent_until_it_responds_to_a_later_call() {
        cluster.elect(1);
        cluster.isolate(3);
        long first = call();
        assertThat(one.raw.present(first)).containsExactly(ONE, TWO);

        cluster.heal();
        cluster.isolate(2);
        long second = call();
        assertThat(second).isGreaterThan(first);
        assertThat(one.raw.present(first)).containsExactly(ONE, TWO, THREE);
        assertThat(one.raw.present(second)).containsExactly(ONE, THREE);
    }

    @Test
    void delayed_response_to_an_earlier_call_does_not_count() {
        cluster.elect(1);
        long first = one.raw.callRoll(CALL);
        cluster.drain(one);
        List<Message> delayed = cluster.answers(cluster.take().get(0));
        long second = one.raw.callRoll(CALL);

        delayed.forEach(cluster::deliver);

        assertThat(one.raw.present(first)).containsExactly(ONE, TWO);
        assertThat(one.raw.present(second)).containsExactly(ONE);
    }

    @Test
    void learner_is_listed_and_a_removed_member_is_not() {
        cluster.elect(1);
        Script.join(cluster, 4);
        Script.changeTo(cluster, one, "l4");
        long call = call();
        assertThat(one.raw.present(call)).containsExactly(ONE, TWO, THREE, FOUR);

        Script.changeTo(cluster, one, "r3");
        assertThat(one.raw.present(call)).containsExactly(ONE, TWO, FOUR);
    }

    @Test
    void single_voter_completes_its_call_immediately() {
        Cluster single = new Cluster(1);
        Cluster.Member only = single.member(1);
        single.elect(1);

        long call = only.raw.callRoll(CALL);
        single.drain(only);

        assertThat(only.raw.present(call)).containsExactly(ONE);
        assertThat(only.reads).containsExactly(new ReadState(only.raw.commit(), CALL));
    }

    @Test
    void follower_sends_nothing_and_lists_no_member() {
        cluster.elect(1);
        long call = call();
        RawNode follower = cluster.member(2).raw;

        assertThat(follower.callRoll(CALL)).isZero();
        assertThat(follower.hasReady()).isFalse();
        assertThat(follower.present(call)).isEmpty();
    }

    private long call() {
        long call = one.raw.callRoll(CALL);
        cluster.settle();
        return call;
    }
}
