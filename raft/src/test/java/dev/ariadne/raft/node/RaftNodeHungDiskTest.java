package dev.ariadne.raft.node;

import static dev.ariadne.raft.node.NodeCluster.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Campaign;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.node.NodeCluster.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a hung disk stops only its own node. The timeouts have the same proportions as the defaults. */
class RaftNodeHungDiskTest {
    /** The ticks until a hang is declared: one to see the call, and then the timeout. */
    private static final int DETECTION_TICKS = 51;

    private static final RaftNodeConfig CONFIG =
            NodeCluster.config(true, true, ReadOption.SAFE).withDiskTimeout(Duration.ofNanos(50 * TICK));

    private NodeCluster cluster;
    private Replica one;

    private void start(int size) throws IOException {
        cluster = new NodeCluster(size, CONFIG);
        cluster.elect(1);
        one = cluster.replica(1);
    }

    private void hang(long... ids) {
        LongStream.of(ids).forEach(id -> cluster.replica(id).hangDisk(true));
    }

    private void hangInWrite(long... ids) {
        hang(ids);
        cluster.propose(1, 0, 0);
    }

    private void recover() {
        cluster.replicas.values().forEach(replica -> replica.hangDisk(false));
        cluster.tick(3);
    }

    private void cutFromOne(Long... ids) {
        cluster.lost = m -> (m.from().equals(one.id) && List.of(ids).contains(m.to().value()))
                || (m.to().equals(one.id) && List.of(ids).contains(m.from().value()));
    }

    private void assertThatAnotherLeaderCommits() {
        List<Replica> leaders = cluster.replicas.values().stream()
                .filter(replica -> replica.node.isLeader())
                .toList();
        assertThat(leaders).hasSize(1).doesNotContain(one);
        leaders.get(0).propose("next");
        cluster.settle();
        assertThat(leaders.get(0).machine.data).endsWith("next");
    }

    @Test
    void leader_transfers_leadership_at_once_and_catches_up_when_its_disk_recovers() throws IOException {
        start(3);
        hangInWrite(1);
        cluster.tick(DETECTION_TICKS - 1);
        assertThat(one.node.isDiskHung()).isFalse();
        one.tick(1);
        assertThat(one.propose("x")).isEqualTo(new Refused(Reason.DISK_HUNG, null));
        cluster.settle();
        assertThatAnotherLeaderCommits();
        recover();
        assertThat(one.node.isDiskHung()).isFalse();
        assertThat(one.machine.data).containsExactly("x0", "next");
    }

    @Test
    void leader_steps_down_if_the_transfer_fails() throws IOException {
        start(3);
        cluster.lost = Message.TimeoutNow.class::isInstance;
        hangInWrite(1);
        cluster.tick(DETECTION_TICKS + CONFIG.electionTicks());
        assertThat(one.node.isLeader()).isFalse();
        cluster.tick(60); // allows for split votes
        assertThatAnotherLeaderCommits();
    }

    @Test
    void leader_transfers_neither_to_a_hung_nor_to_an_unreachable_voter() throws IOException {
        start(7);
        hangInWrite(1, 2);
        cluster.isolate(3);
        cluster.tick(DETECTION_TICKS);
        assertThatAnotherLeaderCommits();
    }

    @Test
    void leader_resigns_if_its_disk_hangs_while_it_sends_a_snapshot() throws IOException {
        start(3);
        cluster.isolate(3);
        cluster.propose(1, 1, 30);
        hang(1);
        cluster.heal();
        cluster.tick(DETECTION_TICKS + 30);
        assertThatAnotherLeaderCommits();
    }

    @Test
    void leader_resigns_with_a_committed_change_that_it_cannot_apply() throws IOException {
        start(3);
        cluster.join(4, 0);
        hang(1);
        one.change(Transition.AUTO, "v4", NodeCluster.contacts(4));
        cluster.tick(DETECTION_TICKS + 3);
        assertThat(one.configuration().voters()).hasSize(3);
        assertThatAnotherLeaderCommits();
    }

    @Test
    void successor_resigns_too_if_its_disk_hangs() throws IOException {
        start(5);
        hangInWrite(1);
        cluster.tick(DETECTION_TICKS);
        one = cluster.replicas.get(cluster.replica(5).node.leader());
        one.hangDisk(true);
        one.propose("y");
        cluster.tick(DETECTION_TICKS);
        assertThatAnotherLeaderCommits();
    }

    @Test
    void hung_follower_does_not_keep_a_leader_that_cannot_commit() throws IOException {
        start(5);
        cutFromOne(4L, 5L);
        hangInWrite(2);
        cluster.tick(DETECTION_TICKS + 30);
        assertThatAnotherLeaderCommits();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void no_election_takes_place_if_all_disks_hang(int size) throws IOException {
        start(size);
        long term = one.term();
        hangInWrite(LongStream.rangeClosed(1, size).toArray());
        cluster.tick(4 * DETECTION_TICKS);
        assertThat(one.node.isDiskHung()).isTrue();
        one.read(7);
        cluster.settle();
        assertThat(one.machine.readable).containsExactly(7L);
        recover();
        cluster.propose(1, 1, 1);
        assertThat(one.machine.data).containsExactly("x0", "x1");
        assertThat(one.term()).isEqualTo(term);
    }

    @Test
    void hung_follower_neither_accumulates_work_nor_campaigns() throws IOException {
        start(3);
        Replica two = cluster.replica(2);
        hangInWrite(2);
        cluster.tick(DETECTION_TICKS);
        int jobs = two.jobs.size();
        cluster.propose(1, 1, 50);
        cluster.tick(100);
        assertThat(two.read(1)).isFalse();
        two.tick(100);
        two.receive(new Message.TimeoutNow(one.id, two.id, two.term()));
        two.receive(new Message.Heartbeat(one.id, two.id, 1, 0, 0, 0));
        two.receive(new Message.RequestVote(one.id, two.id, 9, new EntryId(8, 99), Campaign.ELECTION));
        assertThat(two.node.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(two.jobs).hasSize(jobs);
        recover();
        cluster.tick(20);
        assertThat(two.machine.data).isEqualTo(one.machine.data).hasSize(51);
    }

    @Test
    void pause_or_clock_jump_during_a_disk_call_is_not_a_hang() throws IOException {
        start(1);
        hangInWrite(1);
        one.tick(2);
        one.now += 10_000 * TICK;
        one.tick(2);
        assertThat(one.node.isDiskHung()).isFalse();
    }
}
