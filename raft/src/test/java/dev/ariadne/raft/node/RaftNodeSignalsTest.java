package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.node.NodeCluster.Replica;
import dev.ariadne.raft.wiring.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node reports its lag and the jobs that it abandons. */
class RaftNodeSignalsTest {
    private static final long TICK_NANOS = 100_000_000;

    private final NodeCluster cluster = new NodeCluster(3, NodeCluster.CONFIG.withTickNanos(TICK_NANOS));
    private final Replica leader;
    private final Replica follower;

    RaftNodeSignalsTest() throws IOException {
        tick(60);
        leader = cluster.replicas.get(cluster.replica(1).node.leader());
        follower = cluster.replica(leader.id.value() % 3 + 1);
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            for (Replica replica : cluster.replicas.values()) {
                replica.now += TICK_NANOS;
                replica.node.wake(replica.now);
                replica.node.trackLeaderCommit();
                replica.node.flush();
            }
            cluster.settle();
        }
    }

    @Test
    void restarted_follower_is_not_caught_up_before_its_snapshot_arrives() throws IOException {
        cluster.isolate(follower.id.value());
        cluster.propose(leader.id.value(), 1, 30);
        cluster.lost = Message.SnapshotChunk.class::isInstance;
        follower.start();
        tick(3);
        assertThat(follower.node.isCaughtUp()).isFalse();
        assertThat(follower.node.leaderCommit()).isEqualTo(leader.node.commit());

        cluster.heal();
        tick(15);
        assertThat(follower.node.isCaughtUp()).isTrue();
    }

    @Test
    void follower_that_receives_only_heartbeats_notices_its_lag() {
        assertThat(follower.node.isCaughtUp()).isTrue();
        cluster.lost = m -> m instanceof Message.AppendEntries && m.to().equals(follower.id);
        leader.propose("x");
        tick(17);
        assertThat(follower.node.isCaughtUp()).isFalse();
        assertThat(leader.node.isCaughtUp()).isTrue();
    }

    @Test
    void snapshot_that_does_not_fit_is_logged_and_then_replaces_the_oldest_one() {
        List<String> lines = new ArrayList<>();
        NodeLog log = new NodeLog((level, message, fields) -> lines.add(message));
        leader.propose("x".repeat(1_000));
        cluster.propose(leader.id.value(), 1, 20);
        leader.disk.withRoomFor(leader.disk.used() + 500);
        leader.node.takeSnapshot();
        tick(11);
        log.flushed(leader.node);
        assertThat(leader.node.abandoned(BackgroundJob.SNAPSHOT)).isEqualTo(1);
        assertThat(lines).anyMatch(line -> line.startsWith("snapshot abandoned: it does not fit"));

        leader.node.takeSnapshot();
        tick(1);
        assertThat(leader.node.snapshotIndex()).isEqualTo(leader.node.applied());
    }

    @Test
    void both_ends_count_a_transfer_that_does_not_fit() {
        cluster.isolate(follower.id.value());
        cluster.propose(leader.id.value(), 1, 30);
        follower.disk.withRoomFor(follower.disk.used());
        cluster.heal();
        tick(70);
        assertThat(follower.node.abandoned(BackgroundJob.SNAPSHOT_RECEIVE)).isPositive();
        assertThat(leader.node.abandoned(BackgroundJob.SNAPSHOT_SEND)).isPositive();
    }
}
