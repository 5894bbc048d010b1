package dev.ariadne.raft.node;

import static dev.ariadne.raft.node.NodeCluster.contacts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.node.NodeCluster.Replica;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests that replication resumes after lost messages and interrupted snapshot transfers. */
class RaftNodeCatchUpTest {
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final RaftNodeConfig PRE_VOTE = NodeCluster.config(true, true, ReadOption.SAFE);

    @Test
    void followers_get_a_lost_entry_without_another_proposal() throws IOException {
        NodeCluster cluster = ledByNodeOne(PRE_VOTE);
        cluster.isolate(1);
        cluster.propose(1, 1, 1);
        cluster.heal();
        assertCatchesUp(cluster, 3, 1);
    }

    @Test
    void replication_resumes_after_a_full_window_was_lost_with_its_connection() throws IOException {
        NodeCluster cluster = ledByNodeOne(config(new Limits(64, 16, 256, 1 << 20, UNLIMITED), 64));
        Replica one = cluster.replica(1);
        cluster.isolate(1);
        for (int i = 0; i < 5; i++) {
            one.propose("x".repeat(100));
        }
        cluster.settle();
        one.node.disconnected(one.now, cluster.replica(2).id);
        one.node.disconnected(one.now, cluster.replica(3).id);
        cluster.heal();
        assertCatchesUp(cluster, 3, 5);
    }

    @Test
    void committed_entries_do_not_count_against_the_limit_of_uncommitted_bytes() throws IOException {
        NodeCluster cluster = ledByNodeOne(config(new Limits(64, 16, UNLIMITED, 1 << 20, 256), 64));
        cluster.propose(1, 1, 200);
        assertCatchesUp(cluster, 1, 200);
    }

    @Test
    void transfer_of_large_chunks_starts_over_if_the_receiver_restarts() throws IOException {
        NodeCluster cluster = ledByNodeOne(config(Limits.NONE, 2_000));
        cluster.isolate(3);
        cluster.tick(11); // the leader retains its log for a follower that has responded recently
        for (int i = 0; i < 12; i++) {
            cluster.replica(1).propose("x".repeat(2_000));
            cluster.settle();
        }
        receiveOnlyTheFirstChunk(cluster);
        cluster.replica(3).restartAfterPowerFailure();
        cluster.heal();
        assertCatchesUp(cluster, 3, 12);
    }

    @Test
    void follower_accepts_a_newer_snapshot_after_an_abandoned_transfer() throws IOException {
        NodeCluster cluster = ledByNodeOne(PRE_VOTE);
        cluster.isolate(3);
        cluster.propose(1, 1, 12);
        receiveOnlyTheFirstChunk(cluster);
        cluster.isolate(3);
        cluster.tick(100);
        cluster.propose(1, 13, 30);
        cluster.heal();
        assertCatchesUp(cluster, 3, 30);
    }

    @Test
    void follower_resumes_if_the_term_changes_while_it_installs_a_snapshot() throws IOException {
        NodeCluster cluster = ledByNodeOne(PRE_VOTE);
        cluster.isolate(3);
        cluster.propose(1, 1, 12);
        pauseBeforeInstallation(cluster, cluster.replica(3));
        cluster.replica(1).transferLeadership(2);
        cluster.tick(1);
        assertThat(cluster.replica(3).node.leader()).isEqualTo(cluster.replica(2).id);
        cluster.replica(3).diskPaused = false;
        assertCatchesUp(cluster, 3, 12);
    }

    @Test
    void follower_leaves_a_joint_configuration_that_it_got_from_a_snapshot() throws IOException {
        NodeCluster cluster = ledByNodeOne(PRE_VOTE);
        cluster.join(4, 0);
        cluster.isolate(3);
        cluster.replica(1).change(Transition.JOINT_EXPLICIT, "v4", contacts(4));
        cluster.tick(2);
        cluster.propose(1, 1, 12);
        cluster.heal();
        assertCatchesUp(cluster, 3, 12);

        cluster.replica(1).change(Transition.AUTO, "", AddressBook.EMPTY);
        cluster.propose(1, 13, 13);
        assertCatchesUp(cluster, 3, 13);
        assertThat(cluster.replica(3).configuration().isJoint()).isFalse();
    }

    @Test
    void deposed_leader_catches_up_after_a_power_failure_at_any_call_of_an_installation() throws IOException {
        for (int call = 1; ; call++) {
            NodeCluster cluster = new NodeCluster(3);
            cluster.elect(1);
            Replica one = cluster.replica(1);
            cluster.isolate(1);
            cluster.propose(1, 101, 120); // these entries conflict with the snapshot, and extend beyond it
            cluster.elect(2);
            cluster.propose(2, 1, 12);
            pauseBeforeInstallation(cluster, one);
            one.disk.losingPowerAt(call);
            one.finishJobs();
            if (one.node.failure() == null) {
                assertThat(call).as("calls of an installation").isGreaterThan(3);
                return;
            }
            one.restartAfterPowerFailure();
            one.diskPaused = false;
            assertCatchesUp(cluster, 1, 12);
        }
    }

    private static void receiveOnlyTheFirstChunk(NodeCluster cluster) {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() > 0;
        cluster.tick(3);
        assertThat(cluster.replica(3).machine.data).isEmpty();
    }

    /** Heals the network, and pauses the follower's disk as soon as the follower has received a whole snapshot. */
    private static void pauseBeforeInstallation(NodeCluster cluster, Replica follower) {
        cluster.lost = message -> {
            if (message instanceof SnapshotChunkResponse response && response.received() == response.size()) {
                follower.diskPaused = true;
            }
            return false;
        };
        cluster.tick(3);
        cluster.heal();
        assertThat(follower.jobs).anyMatch(job -> job instanceof StorageJob.Write write && write.install() != null);
    }

    private static void assertCatchesUp(NodeCluster cluster, long id, int commands) {
        cluster.tick(300);
        Replica replica = cluster.replica(id);
        assertThat(replica.node.failure()).as("failure of node %s", id).isNull();
        assertThat(replica.machine.data.size())
                .as("commands that node %s has applied after 30 election timeouts without faults", id)
                .isEqualTo(commands);
        assertThat(replica.machine.data).isEqualTo(cluster.replica(2).machine.data);
    }

    private static NodeCluster ledByNodeOne(RaftNodeConfig config) throws IOException {
        NodeCluster cluster = new NodeCluster(3, config);
        cluster.elect(1);
        cluster.tick(1);
        return cluster;
    }

    /** Returns {@link #PRE_VOTE} with the given limits and chunk size. */
    private static RaftNodeConfig config(Limits limits, int chunkBytes) {
        return new RaftNodeConfig(
                NodeCluster.TICK,
                10,
                1,
                true,
                true,
                ReadOption.SAFE,
                0,
                false,
                limits,
                10,
                UNLIMITED,
                2,
                chunkBytes,
                new WalOptions(1 << 10));
    }
}
