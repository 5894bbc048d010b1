package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.clusterOf;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import org.junit.jupiter.api.Test;

/** PreVote (§9.6 of the dissertation) and CheckQuorum (§6.2). */
class PreVoteTest {
    @Test
    void isolated_node_keeps_its_term_and_does_not_disrupt_the_cluster_on_return() {
        Cluster cluster = clusterOf(3, true, false);
        cluster.elect(1);
        cluster.isolate(3);
        cluster.tickAll(100);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.PRE_CANDIDATE);
        assertThat(cluster.member(3).raw.term()).isEqualTo(1);
        cluster.propose(1, "x");
        cluster.heal();
        cluster.tickAll(30);
        assertThat(cluster.leader()).isEqualTo(cluster.member(1));
        assertThat(cluster.members.values()).extracting(m -> m.raw.term()).containsOnly(1L);
    }

    @Test
    void pre_vote_changes_neither_term_nor_vote_and_is_granted_to_several_candidates() {
        Cluster cluster = clusterOf(3, true, false);
        Cluster.Member one = cluster.member(1);
        one.load(3, 0, 1, 3);
        one.hardState = new HardState(3, THREE, 0);
        one.restart(1);
        for (NodeId asks : new NodeId[] {TWO, THREE}) {
            assertThat(cluster.answers(new RequestVote(asks, ONE, 4, new EntryId(3, 2), Campaign.PRE_ELECTION)))
                    .containsExactly(new RequestVoteResponse(ONE, asks, 4, true, true));
        }
        assertThat(cluster.answers(new RequestVote(TWO, ONE, 4, new EntryId(3, 1), Campaign.PRE_ELECTION)))
                .containsExactly(new RequestVoteResponse(ONE, TWO, 3, true, false));
        assertThat(one.raw.status().hardState()).isEqualTo(new HardState(3, THREE, 0));
    }

    @Test
    void pre_vote_does_not_count_as_a_vote() {
        Cluster cluster = clusterOf(3, true, false);
        Cluster.Member one = cluster.member(1);
        one.raw.campaign();
        cluster.drain(one);
        cluster.deliver(new RequestVoteResponse(TWO, ONE, 1, true, true));
        assertThat(one.raw.role()).isEqualTo(Role.CANDIDATE);
        cluster.deliver(new RequestVoteResponse(THREE, ONE, 1, true, true));
        assertThat(one.raw.role()).isEqualTo(Role.CANDIDATE);
        cluster.deliver(new RequestVoteResponse(THREE, ONE, 1, false, true));
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void pre_vote_for_the_current_term_is_decided_like_a_vote() {
        Cluster cluster = clusterOf(3, true, false);
        Cluster.Member one = cluster.member(1);
        one.hardState = new HardState(4, THREE, 0);
        one.restart(1);
        for (NodeId asks : new NodeId[] {TWO, THREE}) {
            assertThat(cluster.answers(new RequestVote(asks, ONE, 4, EntryId.ZERO, Campaign.PRE_ELECTION)))
                    .containsExactly(new RequestVoteResponse(ONE, asks, 4, true, asks.equals(THREE)));
        }
    }

    @Test
    void pre_vote_for_an_old_term_is_rejected_with_the_current_term() {
        Cluster cluster = clusterOf(3, true, false);
        Cluster.Member one = cluster.member(1);
        one.load(4, 0);
        RequestVote request = new RequestVote(TWO, ONE, 3, new EntryId(3, 9), Campaign.PRE_ELECTION);
        assertThat(cluster.answers(request)).containsExactly(new RequestVoteResponse(ONE, TWO, 4, true, false));
        assertThat(one.events).last().isEqualTo(new RaftEvent.VoteJudged(request, false, EntryId.ZERO, null, 4));
    }

    // ---- CheckQuorum

    @Test
    void a_leader_without_a_quorum_steps_down_and_one_with_a_quorum_does_not() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        Cluster.Member one = cluster.member(1);
        cluster.isolate(3);
        cluster.tickAll(50);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        cluster.isolate(2);
        tick(one, 9);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        tick(one, 11);
        assertThat(one.events).contains(new RaftEvent.QuorumLost(1));
        assertThat(one.raw.role()).isNotEqualTo(Role.LEADER);
    }

    @Test
    void leader_counts_itself_as_active_even_with_a_slow_disk() {
        Cluster cluster = clusterOf(3, false, true);
        RawNode one = cluster.member(1).raw;
        one.campaign();
        one.step(new RequestVoteResponse(ONE, ONE, 1, false, true));
        one.step(new RequestVoteResponse(TWO, ONE, 1, false, true));
        for (int i = 0; i < 50; i++) {
            one.tick();
            one.step(new HeartbeatResponse(TWO, ONE, 1, 0, i));
        }
        assertThat(one.role()).isEqualTo(Role.LEADER);
        assertThat(one.commit()).isZero();
    }

    @Test
    void follower_with_a_live_leader_ignores_candidates_of_any_term() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        Cluster.Member two = cluster.member(2);
        RequestVote request = new RequestVote(THREE, TWO, 7, new EntryId(1, 9), Campaign.ELECTION);
        two.raw.setElectionTimeout(19);
        tick(two, 9);
        assertThat(cluster.answers(request)).isEmpty();
        assertThat(two.events).last().isEqualTo(new RaftEvent.VoteIgnored(request, new EntryId(1, 1), ONE, 1, 1));
        assertThat(two.raw.term()).isEqualTo(1);
        tick(two, 1);
        assertThat(cluster.answers(request)).containsExactly(new RequestVoteResponse(TWO, THREE, 7, false, true));
    }
}
