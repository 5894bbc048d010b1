package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.node.NodeCluster.Replica;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which nodes campaign without waiting for an election timeout. */
class RaftNodeRestartTest {
    @Test
    void only_voter_waits_at_its_first_start_but_not_after_a_restart() throws IOException {
        NodeCluster cluster = new NodeCluster(1);
        Replica only = cluster.replica(1);
        cluster.tick(5);
        assertThat(only.node.isLeader()).isFalse();
        cluster.elect(1);
        cluster.propose(1, 1, 3);

        restart(cluster, only);

        assertThat(only.node.isLeader()).isTrue();
        assertThat(only.machine.data).containsExactly("x1", "x2", "x3");
    }

    @ParameterizedTest
    @CsvSource({"l2, true", "v2, false"})
    void change_whose_commit_is_not_durable_counts(String change, boolean campaigns) throws IOException {
        NodeCluster cluster = new NodeCluster(1);
        Replica only = cluster.replica(1);
        cluster.elect(1);
        only.change(Transition.AUTO, change, NodeCluster.contacts(2));
        only.work();
        long term = only.term();

        restart(cluster, only);

        assertThat(only.term()).isEqualTo(campaigns ? term + 1 : term);
    }

    @Test
    void one_of_two_voters_waits() throws IOException {
        NodeCluster cluster = new NodeCluster(2);
        cluster.elect(1);
        long term = cluster.replica(1).term();

        restart(cluster, cluster.replica(1));

        assertThat(cluster.replica(1).term()).isEqualTo(term);
    }

    private static void restart(NodeCluster cluster, Replica replica) throws IOException {
        replica.restartAfterPowerFailure();
        replica.node.wake(replica.now);
        replica.node.flush();
        cluster.settle();
    }
}
