package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofSeconds;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.raft.replica.Member;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A cluster has grown from one node to three, so its founder has no other address to query when it starts. */
@Tag("live")
@Tag("rotated")
class WipedFounderTest {
    @SimTest(seeds = 1)
    void wiped_founder_does_not_start_while_a_member_can_reach_it(Sim sim) {
        List<ReplicaMachine> nodes = grow(sim);
        ReplicaMachine founder = nodes.get(0);
        founder.close();
        founder.replaceDisk();
        assertThat(catchThrowable(() -> founder.start(1, identity())))
                .hasMessageContaining("is empty, but node 1 is a member of the cluster of the node at")
                .hasMessageContaining("Call removeMember(1)");

        ReplicaMachine leader = nodes.get(nodes.get(1).leader() - 1);
        leader.get(node -> node.removeMember(1));
        leader.get(node -> node.addVoter(1, "n1:7000"));
        assertThat(founder.start(3, Replica.Builder::join).count()).isOne();
    }

    @SimTest(seeds = 1)
    void second_cluster_stops_permanently_when_a_member_of_the_first_reaches_it(Sim sim) {
        List<ReplicaMachine> nodes = grow(sim);
        ReplicaMachine founder = nodes.get(0);
        nodes.forEach(ReplicaMachine::close);
        founder.replaceDisk();
        assertThat(founder.start(1, identity()).count())
                .as("no member can report the loss")
                .isZero();

        nodes.get(1).start(2, Replica.Builder::join);
        assertThat(catchThrowable(() -> founder.get(Replica::stopped))).hasMessageContaining("holds a second cluster");
        founder.close();
        nodes.get(1).close();
        assertThat(catchThrowable(() -> founder.start(1, identity()))).hasMessageContaining("must not be used");
        assertThat(catchThrowable(() -> founder.start(3, Replica.Builder::join)))
                .hasMessageContaining("must not be used");

        nodes.get(1).start(2, Replica.Builder::join);
        assertThat(nodes.get(2).start(3, Replica.Builder::join).count()).isOne();
    }

    @SimTest(seeds = 1)
    void former_member_does_not_stop_a_founder_that_is_alone_again(Sim sim) {
        List<ReplicaMachine> nodes = grow(sim);
        ReplicaMachine founder = nodes.get(0);
        nodes.get(2).close();
        founder.get(node -> node.removeMember(3));
        founder.get(node -> node.removeMember(2));
        nodes.get(2).start(3, Replica.Builder::join);
        sim.runFor(ofSeconds(10));
        assertThat(founder.add()).isEqualTo(2);
    }

    private static List<ReplicaMachine> grow(Sim sim) {
        List<ReplicaMachine> nodes = new ArrayList<>(ReplicaMachine.cluster(sim, 1));
        ReplicaMachine founder = nodes.get(0);
        founder.add();
        for (int id : List.of(2, 3)) {
            founder.get(node -> node.addVoter(id, "n" + id + ":7000"));
            nodes.add(new ReplicaMachine(sim, id).start(id, Replica.Builder::join));
            sim.runFor(ofSeconds(3));
        }
        assertThat(founder.members()).hasSize(3).allMatch(Member::voter);
        return nodes;
    }
}
