package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.ReadIndex;
import dev.ariadne.raft.core.Message.ReadIndexResponse;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests reads that bypass the log, and leadership transfer, in a cluster of three in which node 1 leads. */
class RaftNodeReadTest {
    private static final NodeId TWO = NodeId.of(2);

    private final NodeCluster cluster = new NodeCluster(3);
    private final NodeCluster.Replica one = cluster.replica(1);
    private final NodeCluster.Replica two = cluster.replica(2);
    private final NodeCluster.Replica three = cluster.replica(3);

    RaftNodeReadTest() throws IOException {
        cluster.elect(1);
        cluster.tick(1);
    }

    // ---- the leader's reads

    @Test
    void leader_read_waits_for_a_quorum_to_confirm_the_leadership() {
        assertThat(one.read(7)).isTrue();
        one.tick(1);
        assertThat(one.machine.readable).isEmpty();
        List<Heartbeat> asked = cluster.take(Heartbeat.class);
        two.receive(asked.stream().filter(m -> m.to().equals(TWO)).findFirst().orElseThrow());
        cluster.take(HeartbeatResponse.class).forEach(one::receive);
        assertThat(one.machine.readable).containsExactly(7L);
    }

    @Test
    void isolated_leader_serves_no_reads() {
        cluster.isolate(1);
        assertThat(one.read(7)).isTrue();
        cluster.settle();
        one.tick(40);
        cluster.settle();
        assertThat(one.machine.readable).isEmpty();
    }

    @Test
    void confirmed_read_waits_until_the_committed_entries_are_applied() {
        one.diskPaused = true;
        one.propose("x");
        cluster.settle();
        assertThat(one.node.status().hardState().commit()).isEqualTo(5);
        assertThat(one.node.applied()).isEqualTo(4);
        one.read(7);
        cluster.settle();
        assertThat(one.machine.readable).isEmpty();
        one.diskPaused = false;
        cluster.settle();
        assertThat(one.machine.data).containsExactly("x");
        assertThat(one.machine.readable).containsExactly(7L);
    }

    @Test
    void each_read_becomes_readable_once_in_request_order() {
        one.read(7);
        one.read(8);
        cluster.settle();
        one.read(6);
        cluster.tick(3);
        assertThat(one.machine.readable).containsExactly(7L, 8L, 6L);
    }

    @Test
    void single_node_serves_reads_without_messages() throws IOException {
        NodeCluster alone = new NodeCluster(1);
        alone.elect(1);
        alone.replica(1).read(7);
        assertThat(alone.replica(1).machine.readable).containsExactly(7L);
        assertThat(alone.wire).isEmpty();
    }

    // ---- a follower's reads

    @Test
    void follower_read_waits_until_the_follower_has_applied_the_read_index() {
        two.diskPaused = true;
        cluster.propose(1, 1, 1);
        assertThat(one.machine.data).containsExactly("x1");
        assertThat(two.read(7)).isTrue();
        assertThat(cluster.wire).hasOnlyElementsOfType(ReadIndex.class).hasSize(1);
        cluster.settle();
        assertThat(two.machine.readable).isEmpty();
        assertThat(one.machine.readable).isEmpty();
        two.diskPaused = false;
        cluster.settle();
        cluster.tick(1);
        assertThat(two.machine.data).containsExactly("x1");
        assertThat(two.machine.readable).containsExactly(7L);
    }

    @Test
    void learner_of_a_single_voter_serves_reads() throws IOException {
        NodeCluster small = new NodeCluster(1);
        small.elect(1);
        NodeCluster.Replica learner = small.join(2, 0);
        small.replica(1).change(Transition.AUTO, "l2", NodeCluster.contacts(2));
        small.tick(3);
        for (long read = 1; read <= 3; read++) {
            assertThat(learner.read(read)).isTrue();
            small.tick(100);
        }
        assertThat(learner.machine.readable)
                .as("reads that the learner has served")
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_read_waits_for_a_snapshot_too() {
        cluster.isolate(2);
        cluster.propose(1, 1, 30);
        cluster.heal();
        one.tick(1);
        cluster.take().stream().filter(Heartbeat.class::isInstance).forEach(cluster::deliver);
        cluster.take();
        two.read(7);
        cluster.take(ReadIndex.class).forEach(cluster::deliver);
        cluster.take().stream().filter(Heartbeat.class::isInstance).forEach(cluster::deliver);
        cluster.take(HeartbeatResponse.class).forEach(cluster::deliver);
        cluster.take(ReadIndexResponse.class).forEach(cluster::deliver);
        assertThat(two.machine.readable).isEmpty();
        cluster.settle();
        cluster.tick(3);
        assertThat(two.machine.data).hasSize(30);
        assertThat(two.machine.readable).containsExactly(7L);
    }

    @Test
    void node_without_a_leader_rejects_reads() throws IOException {
        NodeCluster fresh = new NodeCluster(3);
        assertThat(fresh.replica(1).read(7)).isFalse();
        fresh.tick(1);
        assertThat(fresh.wire).isEmpty();
        fresh.elect(1);
        fresh.tick(1);
        assertThat(fresh.replica(1).machine.readable).isEmpty();
    }

    @Test
    void read_response_from_before_a_restart_is_dropped() throws IOException {
        two.read(7);
        Message[] answer = new Message[1];
        cluster.lost = message -> {
            answer[0] = message instanceof ReadIndexResponse ? message : answer[0];
            return message instanceof ReadIndexResponse;
        };
        cluster.settle();
        cluster.heal();
        two.restartAfterPowerFailure();
        cluster.tick(1);
        two.receive(answer[0]);
        assertThat(two.machine.readable).isEmpty();
        two.read(7);
        cluster.settle();
        assertThat(two.machine.readable).containsExactly(7L);
    }

    // ---- leases

    @Test
    void read_needs_no_message_during_the_lease_and_a_quorum_after_it() throws IOException {
        NodeCluster leased = leased();
        NodeCluster.Replica leader = leader(leased);
        for (int passed = 0; passed < 9; passed++) {
            leader.machine.readable.clear();
            leader.read(passed);
            assertThat(leader.machine.readable).as("%s ticks later", passed).containsExactly((long) passed);
            assertThat(leased.take()).isEmpty();
            leader.tick(1);
            leased.take();
        }
        leader.machine.readable.clear();
        leader.read(9);
        assertThat(leader.machine.readable).isEmpty();
        assertThat(leased.wire).hasOnlyElementsOfType(Heartbeat.class).hasSize(2);
        leased.settle();
        assertThat(leader.machine.readable).containsExactly(9L);
    }

    /**
     * The worst case: a follower's tick comes just after the heartbeat, and each of the leader's ticks comes as late as
     * possible.
     */
    @Test
    void isolated_leader_serves_no_lease_read_after_its_successor_has_committed_a_write() throws IOException {
        int overlaps = 0;
        for (int ticksBefore = 40; ticksBefore < 50; ticksBefore++) {
            NodeCluster leased = new NodeCluster(3, NodeCluster.config(true, true, ReadOption.LEASE_IF_ASKED));
            leased.tick(ticksBefore); // the isolation starts at different times between two quorum checks
            NodeCluster.Replica old =
                    leased.replica(leased.replica(1).node.leader().value());
            leased.isolate(old.id.value());
            for (int tick = 0; tick < 20 && old.node.isLeader(); tick++) {
                for (NodeCluster.Replica other : leased.replicas.values()) {
                    if (other.node.isLeader() && other.term() > old.term()) {
                        overlaps++;
                        leased.propose(other.id.value(), tick, tick);
                        assertThat(other.machine.data).contains("x" + tick);
                        old.node.readUnderLease(old.now, tick);
                    }
                }
                leased.tick(1);
            }
            assertThat(old.machine.readable)
                    .as("reads that miss a committed write")
                    .isEmpty();
        }
        assertThat(overlaps).as("ticks with two leaders").isPositive();
    }

    @Test
    void lease_expires_before_its_grantor_can_vote_again() throws IOException {
        NodeCluster leased = leased();
        NodeCluster.Replica old = leader(leased);
        List<NodeCluster.Replica> others =
                leased.replicas.values().stream().filter(r -> r != old).toList();
        leased.isolate(old.id.value());
        others.get(0).tick(10);
        old.tick(9);
        for (int i = 0; i < 40 && !others.get(1).node.isLeader(); i++) {
            others.get(1).tick(1);
            leased.settle();
        }
        assertThat(others.get(1).node.isLeader()).isTrue();
        others.get(1).propose("new");
        leased.settle();
        assertThat(others.get(1).machine.data).containsExactly("new");
        assertThat(old.node.isLeader()).isTrue();
        old.read(7);
        assertThat(old.machine.readable).isEmpty();
    }

    /** Returns a cluster with lease reads, in which all nodes have just acknowledged the leader's heartbeat. */
    private static NodeCluster leased() throws IOException {
        NodeCluster leased = new NodeCluster(3, NodeCluster.config(false, true, ReadOption.LEASE));
        for (int i = 0; i < 40 && leased.replicas.values().stream().noneMatch(r -> r.node.isLeader()); i++) {
            leased.tick(1);
        }
        leased.tick(1);
        return leased;
    }

    private static NodeCluster.Replica leader(NodeCluster cluster) {
        return cluster.replicas.values().stream()
                .filter(r -> r.node.isLeader())
                .findFirst()
                .orElseThrow();
    }

    // ---- leadership transfer

    @Test
    void leader_transfers_leadership_to_the_requested_node() {
        cluster.propose(1, 1, 1);
        one.transferLeadership(2);
        cluster.settle();
        assertThat(two.node.isLeader()).isTrue();
        assertThat(one.node.leader()).isEqualTo(TWO);
        assertThat(two.propose("y")).isNotNull();
        cluster.settle();
        assertThat(one.machine.data).containsExactly("x1", "y");
    }

    @Test
    void follower_forwards_a_transfer_request() {
        two.transferLeadership(3);
        cluster.settle();
        assertThat(three.node.isLeader()).isTrue();
    }

    // ---- failure

    @Test
    void failed_node_serves_no_reads_and_transfers_no_leadership() {
        one.diskPaused = true;
        one.propose("x");
        cluster.settle();
        one.read(7);
        cluster.settle(); // the read is confirmed, and waits for the disk
        assertThat(one.node.status().hardState().commit()).isEqualTo(5);
        one.node.read(one.now, 8);
        one.hear(new StorageResult.Failed("broken"));
        one.diskPaused = false;
        cluster.settle();
        cluster.tick(3);
        assertThat(one.read(9)).isFalse();
        one.transferLeadership(2);
        cluster.settle();
        assertThat(one.machine.readable).isEmpty();
        assertThat(two.node.isLeader()).isFalse();
        assertThat(cluster.wire).isEmpty();
    }
}
