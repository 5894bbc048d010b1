package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.accepted;
import static dev.ariadne.raft.core.Script.change;
import static dev.ariadne.raft.core.Script.changeTo;
import static dev.ariadne.raft.core.Script.compact;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.ConfChange.Transition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leadership transfers that overlap with other events. {@link TransferTest} tests the individual rules. */
class TransferScenarioTest {
    private final Cluster cluster = new Cluster(3);
    private final Cluster.Member one = cluster.member(1);

    @BeforeEach
    void elect_node_1() {
        cluster.elect(1);
        cluster.tickAll(1);
    }

    @Test
    void transferee_that_needs_a_snapshot_gets_timeout_now_only_after_catching_up() {
        cluster.isolate(3);
        cluster.propose(1, "x");
        compact(one, 2);
        cluster.propose(1, "y");
        cluster.heal();
        one.raw.tick(); // node 3 responds again, and is sent the snapshot
        cluster.lost = m -> m instanceof InstallSnapshot;
        cluster.settle();
        one.raw.transferLeadership(THREE);
        cluster.drain(one);
        assertThat(cluster.take()).isEmpty();
        assertThat(cluster.answers(accepted(THREE, 1, 2))).noneMatch(TimeoutNow.class::isInstance);
        assertThat(cluster.answers(accepted(THREE, 1, 3))).containsExactly(new TimeoutNow(ONE, THREE, 1));
    }

    @Test
    void another_election_ends_the_transfer() {
        cluster.isolate(3);
        cluster.propose(1, "x");
        one.raw.transferLeadership(THREE);
        assertThat(one.raw.status().transferee()).isEqualTo(THREE);
        cluster.elect(2);
        assertThat(one.raw.status().transferee()).isNull();
        cluster.heal();
        cluster.tickAll(2);
        assertThat(cluster.leader()).isEqualTo(cluster.member(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"r3", "l3"})
    void transfer_is_aborted_if_the_transferee_is_removed_or_demoted(String changes) {
        cluster.isolate(3);
        one.raw.propose(change(Transition.AUTO, changes));
        cluster.drain(one);
        one.raw.transferLeadership(THREE);
        assertThat(one.raw.status().transferee()).isEqualTo(THREE);
        cluster.settle();
        assertThat(one.raw.status().transferee()).isNull();
        assertThat(one.raw.propose(Bytes.utf8("x"))).isInstanceOf(Accepted.class);
    }

    @Test
    void change_that_does_not_affect_the_transferee_keeps_the_transfer() {
        cluster.isolate(3);
        one.raw.propose(change(Transition.AUTO, "r2"));
        cluster.drain(one);
        one.raw.transferLeadership(THREE);
        cluster.settle();
        assertThat(one.raw.status().transferee()).isEqualTo(THREE);
    }

    @Test
    void repeated_request_does_not_extend_the_transfer_timeout() {
        cluster.isolate(2);
        one.raw.transferLeadership(TWO);
        tick(one, 5);
        one.raw.transferLeadership(TWO);
        tick(one, 4);
        assertThat(one.raw.status().transferee()).isEqualTo(TWO);
        tick(one, 1);
        assertThat(one.raw.status().transferee()).isNull();
    }

    @Test
    void request_for_another_transferee_restarts_the_timeout() {
        cluster.isolate(2);
        cluster.isolate(3);
        one.raw.transferLeadership(TWO);
        tick(one, 5);
        one.raw.transferLeadership(THREE);
        tick(one, 9);
        assertThat(one.raw.status().transferee()).isEqualTo(THREE);
        tick(one, 1);
        assertThat(one.raw.status().transferee()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"r3", "l3"})
    void non_voter_ignores_timeout_now(String changes) {
        changeTo(cluster, one, changes);
        Cluster.Member three = cluster.member(3);
        three.raw.applyConfChange(change(Transition.AUTO, changes)); // a removed node is no longer sent the change
        three.raw.step(new TimeoutNow(ONE, THREE, 1));
        assertThat(three.raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(three.raw.term()).isEqualTo(1);
        assertThat(three.events).contains(new RaftEvent.CampaignImpossible());
    }

    @Test
    void transfer_campaign_skips_pre_vote() {
        Cluster nodes = Script.clusterOf(3, true, true);
        nodes.elect(1);
        nodes.tickAll(1);
        nodes.deliver(new TimeoutNow(ONE, TWO, 1));
        assertThat(nodes.take())
                .hasSize(2)
                .allSatisfy(
                        m -> assertThat(((Message.RequestVote) m).campaign()).isEqualTo(Campaign.TRANSFER));
        assertThat(nodes.member(2).raw.term()).isEqualTo(2);
    }

    @Test
    void timeout_now_from_an_older_term_is_ignored() {
        cluster.elect(2);
        cluster.deliver(new TimeoutNow(ONE, THREE, 1));
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(cluster.leader()).isEqualTo(cluster.member(2));
    }
}
