package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.live.Availability.Obstacle;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
    private static final List<Integer> THREE = List.of(1, 2, 3);

    @Test
    void faulty_minority_blocks_only_its_own_nodes_and_the_removal_of_a_healthy_node() {
        var paused = new Availability(THREE, Set.of(), Set.of(2), List.of());
        assertThat(paused.toCommit()).isEmpty();
        assertThat(paused.toUse(1)).isEmpty();
        assertThat(paused.toRemove(2)).isEmpty();
        assertThat(paused.toUse(2)).contains(new Obstacle("node 2 is paused", "resume node 2"));
        assertThat(paused.toRemove(3))
                .contains(new Obstacle(
                        "the remaining cluster needs 2 of 2 voters, but node 2 is paused", "resume node 2"));
    }

    @Test
    void lost_quorum_names_every_fault() {
        var broken = new Availability(List.of(1, 2, 3, 4, 5), Set.of(1, 5), Set.of(2), List.of(Set.of(2)));
        assertThat(broken.toRemove(1))
                .isEqualTo(broken.toUse(3))
                .contains(new Obstacle(
                        "a commit needs 3 of 5 voters, but nodes 1 and 5 are down, node 2 is paused and node 2 is cut off",
                        "restart nodes 1 and 5, resume node 2 and heal the network"));
    }

    @Test
    void minority_counts_as_cut_off_even_if_the_user_named_the_majority() {
        var split = new Availability(THREE, Set.of(), Set.of(), List.of(Set.of(1, 2)));
        assertThat(split.toUse(1)).isEmpty();
        assertThat(split.toUseAllVoters()).contains(new Obstacle("node 3 is cut off", "heal the network"));
    }

    @Test
    void rejection_by_the_leader_is_explained_in_words() {
        assertThat(LiveOperator.failure(new Outcome.Done(new Result.NoMajority(List.of(NodeId.of(2))))))
                .contains("the new voters have no majority without node 2");
    }
}
