package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.core.Message.TransferLeadership;
import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.NodeId;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Leadership transfer (§3.10 of the dissertation). PreVote and CheckQuorum are enabled, because a transfer must bypass
 * them.
 */
class TransferTest {
    private static final Bytes X = Bytes.utf8("x");

    private final Cluster cluster = new Cluster(3, id -> Cluster.config(id, true, true, ReadOption.SAFE, Limits.NONE));
    private final Cluster.Member one = cluster.member(1);

    @BeforeEach
    void elect_node_1() {
        cluster.elect(1);
        cluster.tickAll(1);
        assertThat(cluster.leader()).isEqualTo(one);
    }

    @Test
    void up_to_date_transferee_wins_although_the_leader_is_alive() {
        one.raw.transferLeadership(TWO);
        cluster.drain(one);
        assertThat(cluster.wire).containsExactly(new TimeoutNow(ONE, TWO, 1));
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo(cluster.member(2));
        assertThat(cluster.members.values()).extracting(m -> m.raw.term()).containsOnly(2L);
    }

    @Test
    void lagging_transferee_is_brought_up_to_date_first() {
        cluster.isolate(2);
        cluster.propose(1, "x");
        cluster.heal();
        one.raw.transferLeadership(TWO);
        cluster.drain(one);
        assertThat(cluster.wire).isNotEmpty().noneMatch(TimeoutNow.class::isInstance);
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo(cluster.member(2));
        assertThat(cluster.member(2).data()).containsExactly("x");
    }

    @Test
    void proposals_are_rejected_during_a_transfer_until_it_times_out() {
        cluster.isolate(2);
        one.raw.transferLeadership(TWO);
        for (int tick = 0; tick < 10; tick++) {
            assertThat(one.raw.propose(X)).as("after %s ticks", tick).isEqualTo(new Refused(Reason.TRANSFERRING, TWO));
            assertThat(one.raw.status().transferee()).isEqualTo(TWO);
            one.raw.tick();
        }
        assertThat(one.raw.propose(X)).isInstanceOf(Accepted.class);
        assertThat(one.raw.status().transferee()).isNull();
    }

    @Test
    void late_acknowledgement_after_a_failed_transfer_does_not_depose_the_leader() {
        cluster.isolate(2);
        cluster.propose(1, "x");
        one.raw.transferLeadership(TWO);
        cluster.tickAll(10);
        cluster.heal();
        cluster.tickAll(3);
        assertThat(cluster.member(2).data()).containsExactly("x");
        assertThat(cluster.leader()).isEqualTo(one);
    }

    @Test
    void new_transfer_replaces_the_current_one_and_a_transfer_to_the_leader_cancels_it() {
        cluster.isolate(2);
        one.raw.transferLeadership(TWO);
        one.raw.transferLeadership(ONE);
        assertThat(one.raw.propose(X)).isInstanceOf(Accepted.class);
        cluster.settle();
        one.raw.transferLeadership(TWO);
        one.raw.transferLeadership(THREE);
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo(cluster.member(3));
    }

    @Test
    void transfer_to_a_non_voter_is_ignored() {
        one.raw.transferLeadership(NodeId.of(9));
        one.raw.propose(new ConfChange.V2(
                ConfChange.Transition.AUTO, ConfChange.Single.parseAll("l3"), ByteBuffer.allocate(0)));
        cluster.settle();
        one.raw.transferLeadership(THREE);
        assertThat(one.raw.status().transferee()).isNull();
        assertThat(one.raw.propose(X)).isInstanceOf(Accepted.class);
    }

    @Test
    void follower_forwards_a_transfer_request() {
        cluster.member(3).raw.transferLeadership(TWO);
        cluster.drain(cluster.member(3));
        assertThat(cluster.wire).containsExactly(new TransferLeadership(THREE, ONE, 1, TWO));
        cluster.settle();
        assertThat(cluster.leader()).isEqualTo(cluster.member(2));
    }
}
