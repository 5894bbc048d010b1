package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reads that bypass the log (§6.4 of the dissertation). There are three nodes, the election timeout is ten ticks, and
 * the clock drift is one tick.
 */
class ReadIndexTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    @Test
    void read_waits_for_a_quorum_to_acknowledge_a_later_heartbeat() {
        Cluster cluster = led(ReadOption.SAFE);
        read(cluster, A);
        assertThat(cluster.take())
                .containsExactly(new Heartbeat(ONE, TWO, 1, 1, 1, 0), new Heartbeat(ONE, THREE, 1, 1, 1, 0));
        assertThat(cluster.member(1).reads).isEmpty();
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 1, 0));
        assertThat(cluster.member(1).reads).containsExactly(new ReadState(1, A));
        cluster.deliver(new HeartbeatResponse(THREE, ONE, 1, 1, 0));
        assertThat(cluster.member(1).reads).hasSize(1);
    }

    @Test
    void late_response_to_an_earlier_heartbeat_does_not_confirm_a_later_read() {
        Cluster cluster = led(ReadOption.SAFE);
        read(cluster, A);
        read(cluster, B);
        HeartbeatResponse toFirst = new HeartbeatResponse(TWO, ONE, 1, 1, 0);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0)); // a heartbeat from before both reads
        assertThat(cluster.member(1).reads).isEmpty();
        cluster.deliver(toFirst);
        cluster.deliver(toFirst);
        cluster.deliver(new HeartbeatResponse(THREE, ONE, 1, 1, 0));
        assertThat(cluster.member(1).reads).containsExactly(new ReadState(1, A));
        cluster.deliver(new HeartbeatResponse(THREE, ONE, 1, 2, 0));
        assertThat(cluster.member(1).reads).containsExactly(new ReadState(1, A), new ReadState(1, B));
    }

    @Test
    void tickets_keep_increasing_after_all_reads_are_confirmed() {
        Cluster cluster = led(ReadOption.SAFE);
        read(cluster, A);
        HeartbeatResponse toFirst = new HeartbeatResponse(TWO, ONE, 1, 1, 0);
        cluster.deliver(toFirst);
        cluster.take();
        read(cluster, B);
        assertThat(cluster.take()).contains(new Heartbeat(ONE, TWO, 1, 1, 2, 0));
        cluster.deliver(toFirst);
        assertThat(cluster.member(1).reads).containsExactly(new ReadState(1, A));
    }

    @Test
    void a_read_waits_until_a_new_leader_has_committed_an_entry_of_its_term() { // §8
        Cluster cluster = clusterOf(ReadOption.SAFE);
        Cluster.Member one = cluster.member(1);
        one.raw.campaign();
        cluster.drain(one);
        cluster.deliver(new RequestVoteResponse(TWO, ONE, 1, false, true));
        read(cluster, A);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 1, 0));
        assertThat(one.reads).isEmpty();
        cluster.settle();
        cluster.tickAll(1);
        assertThat(one.reads).containsExactly(new ReadState(1, A));
        cluster.propose(1, "x");
        cluster.tickAll(1);
        assertThat(one.reads).hasSize(1);
    }

    // ---- leases

    @Test
    void lease_starts_when_the_acknowledged_heartbeat_was_sent_and_ends_before_the_election_timeout() {
        Cluster cluster = led(ReadOption.LEASE);
        cluster.tickAll(1); // sent at tick 1, acknowledged immediately
        Cluster.Member one = cluster.member(1);
        for (int passed = 0; passed < 8; passed++) {
            one.reads.clear();
            read(cluster, A);
            assertThat(one.reads).as("%s ticks later", passed).hasSize(1);
            one.raw.tick();
        }
        one.reads.clear();
        read(cluster, A);
        assertThat(one.reads).isEmpty();
    }

    @Test
    void late_response_extends_the_lease_no_further_than_a_prompt_one() {
        Cluster cluster = led(ReadOption.LEASE);
        Cluster.Member one = cluster.member(1);
        for (int i = 0; i < 10; i++) {
            one.raw.tick();
            cluster.drain(one);
        }
        cluster.take();
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 2));
        read(cluster, A);
        assertThat(one.reads).isEmpty();
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 3));
        read(cluster, B);
        assertThat(one.reads).containsExactly(new ReadState(1, B));
    }

    /** Node 2's clock is fast by the maximum drift, and its first tick comes just after the heartbeat. */
    @Test
    void lease_expires_before_its_grantor_can_vote_again() {
        Cluster cluster = led(ReadOption.LEASE);
        cluster.tickAll(1);
        Cluster.Member one = cluster.member(1);
        Cluster.Member two = cluster.member(2);
        two.raw.setElectionTimeout(19);
        tick(two, 10);
        RequestVote request = new RequestVote(THREE, TWO, 2, new EntryId(1, 1), Campaign.ELECTION);
        assertThat(cluster.answers(request)).containsExactly(new RequestVoteResponse(TWO, THREE, 2, false, true));
        tick(one, 8);
        read(cluster, A);
        assertThat(one.reads).isEmpty();
    }

    @Test
    void lease_ends_when_the_leader_sends_timeout_now() {
        Cluster cluster = led(ReadOption.LEASE);
        cluster.tickAll(1);
        cluster.member(1).raw.transferLeadership(TWO);
        read(cluster, A);
        assertThat(cluster.member(1).reads).isEmpty();
    }

    @Test
    void lease_if_asked_serves_only_the_reads_that_request_the_lease() {
        Cluster cluster = led(ReadOption.LEASE_IF_ASKED);
        cluster.tickAll(1);
        Cluster.Member one = cluster.member(1);
        read(cluster, A);
        assertThat(one.reads).isEmpty();
        one.raw.readIndexUnderLease(B);
        cluster.drain(one);
        assertThat(one.reads).containsExactly(new ReadState(1, B));
    }

    @Test
    void lease_read_falls_back_to_a_quorum_when_the_lease_has_expired() {
        Cluster cluster = led(ReadOption.LEASE_IF_ASKED);
        cluster.tickAll(1);
        Cluster.Member one = cluster.member(1);
        tick(one, 8);
        cluster.drain(one);
        cluster.take();
        one.raw.readIndexUnderLease(A);
        cluster.drain(one);
        assertThat(one.reads).isEmpty();
        cluster.settle();
        assertThat(one.reads).containsExactly(new ReadState(1, A));
    }

    @Test
    void follower_forwards_a_lease_read_to_the_leader() {
        Cluster cluster = led(ReadOption.LEASE_IF_ASKED);
        Cluster.Member two = cluster.member(2);
        two.raw.readIndexUnderLease(A);
        cluster.drain(two);
        assertThat(two.reads).isEmpty();
        cluster.settle();
        assertThat(two.reads).containsExactly(new ReadState(1, A));
    }

    @Test
    void lease_read_uses_a_quorum_when_leases_are_disabled() {
        Cluster cluster = led(ReadOption.SAFE);
        cluster.tickAll(1);
        cluster.member(1).raw.readIndexUnderLease(A);
        cluster.drain(cluster.member(1));
        assertThat(cluster.member(1).reads).isEmpty();
        cluster.settle();
        assertThat(cluster.member(1).reads).containsExactly(new ReadState(1, A));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEASE", "LEASE_IF_ASKED"})
    void restarted_node_does_not_vote_for_an_election_timeout_when_leases_are_enabled(ReadOption option) {
        Cluster cluster = clusterOf(option);
        Cluster.Member two = cluster.member(2);
        two.load(1, 0);
        RequestVote request = new RequestVote(THREE, TWO, 2, EntryId.ZERO, Campaign.ELECTION);
        two.raw.setElectionTimeout(19);
        tick(two, 9);
        assertThat(cluster.answers(request)).isEmpty();
        two.raw.tick();
        assertThat(cluster.answers(request)).containsExactly(new RequestVoteResponse(TWO, THREE, 2, false, true));
    }

    private static void read(Cluster cluster, Bytes context) {
        Cluster.Member one = cluster.member(1);
        one.raw.readIndex(context);
        cluster.drain(one);
    }

    /** Returns a cluster in which node 1 leads and its first entry is committed everywhere. */
    private static Cluster led(ReadOption option) {
        Cluster cluster = clusterOf(option);
        cluster.elect(1);
        assertThat(cluster.take()).isEqualTo(List.of());
        return cluster;
    }

    private static Cluster clusterOf(ReadOption option) {
        boolean checkQuorum = option != ReadOption.SAFE;
        return new Cluster(3, id -> Cluster.config(id, false, checkQuorum, option, Limits.NONE));
    }
}
