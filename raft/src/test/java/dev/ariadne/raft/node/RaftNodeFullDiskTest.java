package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.node.NodeCluster.Replica;
import dev.ariadne.raft.node.StorageJob.SaveSnapshot;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A node with a full disk sends no votes or acknowledgements, gives up leadership, and resumes when space is freed. */
class RaftNodeFullDiskTest {
    private final NodeCluster cluster = new NodeCluster(3);
    private final Replica one = cluster.replica(1);
    private final Replica two = cluster.replica(2);
    private final Replica three = cluster.replica(3);

    RaftNodeFullDiskTest() throws IOException {
        cluster.elect(1);
    }

    private static void fill(Replica replica) {
        replica.disk.withRoomFor(replica.disk.used());
    }

    private static void makeRoom(Replica replica) {
        replica.disk.withRoomFor(1 << 20);
    }

    @Test
    void follower_with_a_full_disk_acknowledges_nothing_and_catches_up_later() {
        fill(two);
        cluster.lost = m -> {
            boolean acknowledges = m instanceof AppendEntriesResponse a && a.accepted() && a.index() > 4;
            assertThat(m.from().value() == 2 && acknowledges).as("%s", m).isFalse();
            return false;
        };
        cluster.propose(1, 1, 9);
        cluster.tick(30);
        assertThat(two.node.isDiskFull()).isTrue();
        assertThat(two.machine.data).isEmpty();
        assertThat(three.machine.data).hasSize(9);
        cluster.heal();
        makeRoom(two);
        cluster.tick(12);
        assertThat(two.node.isDiskFull()).isFalse();
        assertThat(two.machine.data).isEqualTo(one.machine.data).hasSize(9);
    }

    @Test
    void entries_do_not_accumulate_while_the_disk_is_full() {
        fill(two);
        cluster.propose(1, 1, 1);
        two.diskPaused = true;
        cluster.propose(1, 2, 200);
        assertThat(two.jobs.stream().filter(job -> job instanceof StorageJob.Write))
                .isEmpty();
    }

    @Test
    void leader_with_a_full_disk_rejects_proposals_and_transfers_leadership() {
        fill(one);
        one.propose("last");
        cluster.settle();
        assertThat(one.propose("x")).isEqualTo(new Refused(Reason.DISK_FULL, null));
        cluster.tick(NodeCluster.CONFIG.electionTicks() - 1);
        assertThat(one.node.isLeader()).isTrue();
        cluster.tick(3);
        Replica next = two.node.isLeader() ? two : three;
        assertThat(next.node.isLeader()).isTrue();
        assertThat(next.propose("next")).isInstanceOf(Accepted.class);
        cluster.tick(2);
        assertThat(next.machine.data).containsExactly("last", "next");
        assertThat(one.machine.data).isEmpty();
        makeRoom(one);
        cluster.tick(12);
        assertThat(one.machine.data).containsExactly("last", "next");
    }

    @Test
    void leader_tries_another_transferee_if_the_first_does_not_take_over() {
        cluster.lost = m -> m instanceof TimeoutNow && m.to().value() == 2;
        fill(one);
        one.propose("last");
        cluster.tick(NodeCluster.CONFIG.electionTicks() + 3);
        assertThat(one.node.isLeader()).isTrue();
        cluster.tick(NodeCluster.CONFIG.electionTicks());
        assertThat(three.node.isLeader()).isTrue();
    }

    @Test
    void leader_steps_down_if_no_transfer_succeeds() {
        cluster.lost = TimeoutNow.class::isInstance;
        fill(one);
        one.propose("last");
        cluster.settle();
        cluster.tick(3 * NodeCluster.CONFIG.electionTicks());
        assertThat(one.node.isLeader()).isFalse();
        cluster.tick(60); // allows for split votes
        assertThat(two.node.isLeader() || three.node.isLeader()).isTrue();
    }

    @Test
    void leader_stays_and_reads_continue_if_all_disks_are_full() {
        cluster.replicas.values().forEach(RaftNodeFullDiskTest::fill);
        one.propose("last");
        cluster.tick(100);
        two.read(7);
        cluster.settle();
        assertThat(one.node.isLeader()).isTrue();
        assertThat(two.machine.readable).containsExactly(7L);
    }

    @Test
    void node_with_a_full_disk_neither_votes_nor_campaigns() {
        fill(two);
        fill(three);
        cluster.propose(1, 1, 1);
        assertThat(two.node.isDiskFull() && three.node.isDiskFull()).isTrue();
        long term = two.term();
        cluster.isolate(1);
        cluster.lost = cluster.lost.or(m -> {
            assertThat(m).isNotInstanceOf(RequestVoteResponse.class);
            return false;
        });
        cluster.tick(60);
        assertThat(two.term()).isEqualTo(term);
        makeRoom(three);
        cluster.lost = m -> m.from().value() == 1 || m.to().value() == 1;
        cluster.tick(60);
        assertThat(three.node.isDiskFull()).isFalse();
        assertThat(three.node.isLeader()).as("node 2 has not voted").isFalse();
        makeRoom(two);
        cluster.tick(60);
        assertThat(two.node.isLeader() || three.node.isLeader()).isTrue();
    }

    @Test
    void single_node_waits_for_free_space() throws IOException {
        NodeCluster alone = new NodeCluster(1);
        alone.elect(1);
        fill(alone.replica(1));
        alone.propose(1, 1, 1);
        assertThat(alone.replica(1).propose("x")).isEqualTo(new Refused(Reason.DISK_FULL, null));
        alone.tick(50);
        assertThat(alone.replica(1).node.isLeader()).isTrue();
        makeRoom(alone.replica(1));
        alone.tick(10);
        assertThat(alone.replica(1).propose("x2")).isInstanceOf(Accepted.class);
        alone.settle();
        assertThat(alone.replica(1).machine.data).containsExactly("x1", "x2");
    }

    @Test
    void snapshot_that_fails_on_a_full_disk_is_retried_after_a_pause() throws IOException {
        one.diskPaused = true;
        for (int i = 1; one.jobs.stream().noneMatch(SaveSnapshot.class::isInstance); i++) {
            one.finishJobs();
            one.propose("x" + i);
            cluster.settle();
        }
        one.disk.withRoomFor(one.disk.used() + 200);
        one.diskPaused = false;
        cluster.settle();
        cluster.propose(1, 20, 20);
        assertThat(one.machine.data).endsWith("x20");
        assertThat(snapshots(one)).isZero();
        makeRoom(one);
        cluster.propose(1, 21, 21);
        assertThat(snapshots(one)).as("it pauses").isZero();
        cluster.tick(NodeCluster.CONFIG.electionTicks());
        cluster.propose(1, 22, 22);
        assertThat(snapshots(one)).isEqualTo(1);
    }

    private static long snapshots(Replica replica) throws IOException {
        return replica.disk.list().stream()
                .filter(name -> name.startsWith("snapshot"))
                .count();
    }
}
