package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.change;
import static dev.ariadne.raft.core.Script.changeTo;
import static dev.ariadne.raft.core.Script.clusterOf;
import static dev.ariadne.raft.core.Script.join;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import org.junit.jupiter.api.Test;

/**
 * Scenarios in which CheckQuorum and PreVote protect a leader without blocking progress. {@link PreVoteTest} tests the
 * individual rules.
 */
class CheckQuorumScenarioTest {
    // ---- CheckQuorum

    @Test
    void leader_is_replaced_only_after_its_followers_time_out() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        cluster.tickAll(1);
        Cluster.Member two = cluster.member(2);
        two.raw.setElectionTimeout(19);
        cluster.elect(3);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.CANDIDATE);
        tick(two, 10);
        cluster.isolate(1);
        cluster.elect(3);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void follower_that_forgets_its_leader_can_vote_but_still_follows_it() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        cluster.tickAll(1);
        Cluster.Member two = cluster.member(2);
        two.raw.forgetLeader();
        assertThat(two.raw.leader()).isNull();
        assertThat(two.raw.term()).isEqualTo(1);
        cluster.deliver(new Heartbeat(ONE, TWO, 1, 1, 0, 0));
        assertThat(two.raw.leader()).as("the leader is still alive").isEqualTo(ONE);
        two.raw.forgetLeader();
        cluster.isolate(1);
        cluster.elect(3);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void forget_leader_is_ignored_with_leases_and_by_the_leader() {
        Cluster cluster = new Cluster(3, id -> Cluster.config(id, false, true, ReadOption.LEASE, Limits.NONE));
        cluster.elect(1);
        cluster.tickAll(1);
        cluster.member(2).raw.forgetLeader();
        assertThat(cluster.member(2).raw.leader()).isEqualTo(ONE);
        cluster.member(1).raw.forgetLeader();
        assertThat(cluster.member(1).raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void newly_started_node_votes_immediately() {
        Cluster cluster = clusterOf(3, false, true);
        assertThat(cluster.answers(new RequestVote(THREE, TWO, 1, EntryId.ZERO, Campaign.ELECTION)))
                .containsExactly(new RequestVoteResponse(TWO, THREE, 1, false, true));
    }

    @Test
    void candidate_stuck_in_a_higher_term_makes_the_leader_step_down() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        cluster.tickAll(1);
        cluster.isolate(3);
        cluster.elect(3);
        cluster.elect(3);
        cluster.heal();
        Cluster.Member one = cluster.member(1);
        Cluster.Member three = cluster.member(3);
        cluster.elect(3);
        assertThat(three.raw.role()).as("the others protect their leader").isEqualTo(Role.CANDIDATE);
        assertThat(three.raw.term()).isEqualTo(4);
        cluster.deliver(new Heartbeat(ONE, THREE, 1, 1, 0, 0));
        assertThat(cluster.wire).containsExactly(new AppendEntriesResponse(THREE, ONE, 4, true, 0, EntryId.ZERO));
        cluster.settle();
        assertThat(one.raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(one.raw.term()).isEqualTo(4);
        cluster.elect(3);
        assertThat(three.raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void non_member_follows_the_leader() {
        Cluster cluster = clusterOf(2, false, true);
        Cluster.Member three = join(cluster, 3, Configuration.of(1, 2));
        cluster.elect(1);
        cluster.deliver(new Heartbeat(ONE, THREE, 1, 0, 0, 0));
        assertThat(three.raw.leader()).isEqualTo(ONE);
        tick(three, 100);
        assertThat(three.raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(three.raw.term()).isEqualTo(1);
    }

    @Test
    void new_member_gets_an_election_timeout_to_respond_before_the_leader_steps_down() {
        Cluster cluster = clusterOf(1, false, true);
        cluster.elect(1);
        Cluster.Member one = cluster.member(1);
        tick(one, 9);
        cluster.lost = m -> true;
        one.raw.propose(change(Transition.AUTO, "v2"));
        cluster.settle();
        assertThat(one.raw.configuration().voters()).hasSize(2);
        tick(one, 1);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        tick(one, 9);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        tick(one, 1);
        assertThat(one.raw.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void learner_responses_do_not_count_for_check_quorum() {
        Cluster cluster = clusterOf(3, false, true);
        cluster.elect(1);
        changeTo(cluster, cluster.member(1), "l3");
        cluster.isolate(2);
        cluster.tickAll(20);
        assertThat(cluster.member(1).raw.role()).isNotEqualTo(Role.LEADER);
    }

    // ---- PreVote

    /** Node 3 misses heartbeats and campaigns. Then a delayed heartbeat from the leader arrives. */
    @Test
    void late_heartbeat_deposes_the_leader_after_a_campaign_but_not_after_a_pre_vote() {
        for (boolean preVote : new boolean[] {false, true}) {
            Cluster cluster = clusterOf(3, preVote, true);
            cluster.elect(1);
            cluster.tickAll(1);
            Cluster.Member one = cluster.member(1);
            Cluster.Member three = cluster.member(3);
            one.raw.tick();
            cluster.drain(one);
            Message late = Script.taken(cluster, THREE).get(0);
            cluster.isolate(3);
            cluster.elect(3);
            assertThat(three.raw.role()).isEqualTo(preVote ? Role.PRE_CANDIDATE : Role.CANDIDATE);
            cluster.heal();
            cluster.wire.add(late);
            cluster.settle();
            assertThat(one.raw.role()).isEqualTo(preVote ? Role.LEADER : Role.FOLLOWER);
            assertThat(one.raw.term()).isEqualTo(preVote ? 1 : 2);
        }
    }

    @Test
    void node_with_a_stale_term_and_log_does_not_block_an_election() { // etcd#8243
        Cluster cluster = clusterOf(3, true, false);
        cluster.elect(1);
        cluster.isolate(3);
        cluster.propose(1, "x");
        cluster.elect(2);
        cluster.elect(1);
        assertThat(cluster.member(3).raw.term()).isEqualTo(1);
        assertThat(cluster.member(2).raw.term()).isEqualTo(3);
        cluster.heal();
        cluster.isolate(1);
        cluster.elect(3);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.FOLLOWER);
        cluster.elect(2);
        assertThat(cluster.member(2).raw.role()).isEqualTo(Role.LEADER);
        cluster.tickAll(1);
        assertThat(cluster.member(3).data()).containsExactly("x");
    }

    @Test
    void split_vote_is_resolved_in_the_next_round() {
        Cluster cluster = clusterOf(3, true, false);
        cluster.elect(1);
        cluster.isolate(1);
        Cluster.Member two = cluster.member(2);
        Cluster.Member three = cluster.member(3);
        two.raw.campaign();
        three.raw.campaign();
        cluster.settle();
        assertThat(two.raw.term()).isEqualTo(2);
        assertThat(three.raw.term()).isEqualTo(2);
        assertThat(two.raw.role()).as("each has its own vote").isEqualTo(Role.CANDIDATE);
        assertThat(three.raw.role()).isEqualTo(Role.CANDIDATE);
        cluster.elect(2);
        assertThat(two.raw.role()).isEqualTo(Role.LEADER);
        assertThat(two.raw.term()).isEqualTo(3);
    }

    @Test
    void pre_candidate_stops_protecting_its_leader() {
        Cluster cluster = clusterOf(3, true, true);
        cluster.elect(1);
        cluster.tickAll(1);
        cluster.isolate(1);
        Cluster.Member two = cluster.member(2);
        Cluster.Member three = cluster.member(3);
        two.raw.campaign();
        cluster.settle();
        assertThat(two.raw.role()).as("node 3 has just heard from the leader").isEqualTo(Role.PRE_CANDIDATE);
        three.raw.campaign();
        cluster.settle();
        assertThat(three.raw.role()).isEqualTo(Role.LEADER);
    }

    // ---- enabling PreVote node by node

    @Test
    void node_that_raised_its_term_without_pre_vote_does_not_block_an_election() {
        Cluster cluster = migration();
        cluster.isolate(1);
        cluster.elect(3);
        cluster.elect(2);
        cluster.elect(3);
        cluster.elect(2);
        assertThat(cluster.member(2).raw.role()).isEqualTo(Role.LEADER);
        assertThat(cluster.member(3).raw.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void node_that_raised_its_term_without_pre_vote_rejoins_after_enabling_it() {
        Cluster cluster = migration();
        Cluster.Member one = cluster.member(1);
        cluster.elect(3);
        assertThat(cluster.member(3).raw.role()).as("its log is too short").isNotEqualTo(Role.LEADER);
        one.raw.tick();
        cluster.settle();
        assertThat(cluster.member(1).raw.term()).isEqualTo(cluster.member(3).raw.term());
        cluster.elect(1);
        cluster.tickAll(1);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        assertThat(cluster.member(3).terms()).isEqualTo(one.terms());
    }

    /**
     * Node 1 leads and has an entry that node 3 lacks. Node 3 raised its term by two while it was isolated and had
     * PreVote disabled. It now has PreVote enabled.
     */
    private static Cluster migration() {
        Cluster cluster = new Cluster(3, id -> Cluster.config(id, true, false, ReadOption.SAFE, Limits.NONE));
        cluster.elect(1);
        cluster.isolate(3);
        cluster.propose(1, "x");
        cluster.heal();
        cluster.member(3).hardState = new HardState(3, THREE, 1);
        cluster.member(3).restart(3);
        return cluster;
    }
}
