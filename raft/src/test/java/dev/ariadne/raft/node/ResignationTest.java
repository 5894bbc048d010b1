package dev.ariadne.raft.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ResignationTest {
    private NodeCluster cluster = new NodeCluster(3);
    private int stepDowns;

    ResignationTest() throws IOException {
        cluster.elect(1);
    }

    private boolean report(int leader, Slowness slowness, int seconds, int successor) {
        RaftNode node = cluster.replica(leader).node;
        boolean handsOver =
                node.reportSlowness(slowness, SECONDS.toNanos(seconds), NodeId.of(successor), () -> stepDowns++);
        cluster.tick(1);
        return handsOver;
    }

    @Test
    void successor_needs_more_evidence_than_its_predecessor() {
        assertThat(report(1, Slowness.STALLS, 1, 2)).isFalse();
        assertThat(report(1, Slowness.STALLS, 2, 2)).isTrue();
        assertThat(report(2, Slowness.STALLS, 4, 3)).isFalse();
        assertThat(report(2, Slowness.STALLS, 5, 3)).isTrue();
        assertThat(cluster.replica(3).node.isLeader()).isTrue();
    }

    @Test
    void only_a_continuously_slow_disk_interrupts_a_snapshot_transfer() {
        cluster.isolate(3);
        cluster.propose(1, 1, 30);
        cluster.lost = Message.SnapshotChunk.class::isInstance;
        cluster.tick(2);

        assertThat(report(1, Slowness.STALLS, 20, 2)).isFalse();
        assertThat(report(1, Slowness.DISK, 4, 2)).isFalse();
        assertThat(report(1, Slowness.DISK, 5, 2)).isTrue();
        cluster.tick(2);
        assertThat(cluster.replica(1).node.abandoned(BackgroundJob.SNAPSHOT_SEND))
                .isEqualTo(1);
        assertThat(report(2, Slowness.DISK, 9, 1)).isFalse();
        assertThat(report(2, Slowness.DISK, 10, 1)).isTrue();
    }

    @Test
    void snapshot_transfer_that_keeps_failing_does_not_delay_a_handover() {
        cluster.isolate(3);
        cluster.propose(1, 1, 30);
        cluster.lost = message -> message instanceof Message.SnapshotChunk chunk && chunk.offset() >= 128;
        cluster.tick(2);
        assertThat(report(1, Slowness.STALLS, 2, 2)).isFalse();

        cluster.tick(80);
        assertThat(report(1, Slowness.STALLS, 2, 2)).isTrue();
    }

    @Test
    void slow_leader_counts_a_failed_transfer_and_steps_down() {
        cluster.lost = Message.TimeoutNow.class::isInstance;
        report(1, Slowness.DISK, 3, 2);
        cluster.tick(21);

        assertThat(stepDowns).isEqualTo(1);
        assertThat(cluster.replica(1).node.isLeader()).isFalse();
        assertThat(cluster.replica(1).node.abandoned(BackgroundJob.LEADERSHIP_TRANSFER))
                .isEqualTo(2);
    }

    @Test
    void handover_can_be_turned_off() throws IOException {
        cluster = new NodeCluster(3, NodeCluster.CONFIG.withSlowLeaderHandover(false));
        cluster.elect(1);
        assertThat(report(1, Slowness.DISK, 100, 2)).isFalse();
    }

    @Test
    void backoff_doubles_with_each_transfer_and_ends_after_a_calm_period() {
        TransferHistory history = new TransferHistory();
        history.add(0, 2);
        history.add(0, 2);
        assertThat(history.recent(SECONDS.toNanos(59))).isEqualTo(1);
        assertThat(history.recent(SECONDS.toNanos(60))).isZero();
        history.add(SECONDS.toNanos(70), 3);
        assertThat(history.recent(SECONDS.toNanos(189))).isEqualTo(2);
        history.add(SECONDS.toNanos(400), 4);
        assertThat(history.recent(SECONDS.toNanos(400))).isEqualTo(1);
    }
}
