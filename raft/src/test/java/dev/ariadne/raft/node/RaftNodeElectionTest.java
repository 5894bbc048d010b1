package dev.ariadne.raft.node;

import static dev.ariadne.raft.node.NodeCluster.contacts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.node.NodeCluster.Replica;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests elections and the time without a leader, on nodes with disks. */
class RaftNodeElectionTest {
    private static final RaftNodeConfig PRE_VOTE = NodeCluster.config(true, true, ReadOption.SAFE);

    @Test
    void pre_candidate_keeps_its_vote_across_a_restart() throws IOException {
        NodeCluster cluster = new NodeCluster(3, PRE_VOTE);
        cluster.elect(1);
        cluster.isolate(2);
        cluster.tick(25);
        Replica two = cluster.replica(2);
        two.restartAfterPowerFailure();
        assertThat(two.node.status().hardState().vote()).isEqualTo(cluster.replica(1).id);
    }

    @Test
    void pre_votes_of_a_node_that_receives_nothing_do_not_prevent_an_election() throws IOException {
        for (long id : List.of(1L, 2L, 3L)) { // one of the nodes has the shortest election timeout
            NodeCluster cluster = new NodeCluster(3, PRE_VOTE);
            cluster.lost = message -> message.to().value() == id;
            cluster.tick(500);
            assertThat(leaderTerms(cluster))
                    .as("terms of the leaders after 50 election timeouts in which node %s receives nothing", id)
                    .hasSize(1);
        }
    }

    @Test
    void node_with_the_longer_log_is_elected_although_its_term_is_lower() throws IOException {
        NodeCluster cluster = new NodeCluster(3, PRE_VOTE);
        cluster.elect(1);
        cluster.lost = message -> message instanceof RequestVote request && !request.isPreVote();
        cluster.isolate(1);
        cluster.propose(1, 1, 1);
        cluster.tick(100);
        assertThat(cluster.replica(2).term()).isGreaterThan(cluster.replica(1).term() + 1);

        cluster.heal();
        cluster.isolate(3);
        cluster.tick(500);
        assertThat(cluster.replica(2).machine.data)
                .as("commands applied after a majority has been connected for 50 election timeouts")
                .containsExactly("x1");
    }

    @Test
    void node_with_unapplied_membership_changes_does_not_become_a_second_leader() throws IOException {
        NodeCluster cluster = new NodeCluster(3);
        cluster.elect(1);
        Replica three = cluster.replica(3);
        three.diskPaused = true;
        for (long id : List.of(4L, 5L)) {
            cluster.join(id, 0);
            cluster.replica(1).change(Transition.AUTO, "v" + id, contacts(id));
            cluster.tick(2);
        }
        assertThat(three.node.commit()).isEqualTo(cluster.replica(1).node.commit());
        assertThat(three.configuration().voters()).hasSize(3);

        // Nodes 2 and 3 are a majority of the old voters, and the other nodes are a majority of the new voters.
        Set<Long> minority = Set.of(2L, 3L);
        cluster.lost = message -> minority.contains(message.from().value())
                != minority.contains(message.to().value());
        three.tick(19);
        three.diskPaused = false;
        cluster.settle();
        cluster.elect(4);
        assertThat(leaderTerms(cluster)).as("terms of the leaders").doesNotHaveDuplicates();
    }

    @Test
    void restarted_leader_drops_a_forwarded_proposal_and_keeps_running() throws IOException {
        NodeCluster cluster = new NodeCluster(3, PRE_VOTE);
        cluster.elect(1);
        Replica one = cluster.replica(1);
        one.restartAfterPowerFailure();
        one.receive(new Message.Propose(cluster.replica(2).id, one.id, List.of(Proposal.of(Bytes.utf8("late")))));
        cluster.tick(100);
        cluster.propose(one.node.leader().value(), 1, 1);
        assertThat(one.machine.data).containsExactly("x1");
    }

    private static List<Long> leaderTerms(NodeCluster cluster) {
        return cluster.replicas.values().stream()
                .filter(replica -> replica.node.isLeader())
                .map(Replica::term)
                .toList();
    }
}
