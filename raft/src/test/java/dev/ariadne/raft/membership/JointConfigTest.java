package dev.ariadne.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares all pairs of halves among four nodes with brute-force definitions. */
class JointConfigTest {
    private static final int NODES = 4;

    @Test
    void vote_is_decided_exactly_when_the_missing_responses_cannot_change_it() {
        for (List<Boolean> answers : NaiveQuorum.combinations(NODES, Arrays.asList(true, false, null))) {
            Map<NodeId, Boolean> votes = NaiveQuorum.votes(answers);
            forAllHalves(
                    (incoming, outgoing) -> assertThat(joint(incoming, outgoing).vote(votes))
                            .as("%s of %s and %s", votes, incoming, outgoing)
                            .isEqualTo(NaiveQuorum.vote(incoming, outgoing, answers)));
        }
    }

    @Test
    void the_committed_index_is_the_highest_that_quorums_of_both_halves_have() { // §6
        for (List<Long> acknowledged : NaiveQuorum.combinations(NODES, List.of(0L, 3L, 5L))) {
            forAllHalves((incoming, outgoing) -> assertThat(
                            joint(incoming, outgoing).committedIndex(id -> acknowledged.get((int) id.value() - 1)))
                    .as("%s of %s and %s", acknowledged, incoming, outgoing)
                    .isEqualTo(NaiveQuorum.committed(incoming, outgoing, acknowledged)));
        }
    }

    @Test
    void voters_of_both_halves_are_listed_once_and_in_order() {
        assertThat(joint(Configurations.ids(2, 4), Configurations.ids(1, 2, 3)).voters())
                .isEqualTo(Configurations.ids(1, 2, 3, 4));
    }

    private interface Check {
        void check(List<NodeId> incoming, List<NodeId> outgoing);
    }

    private static void forAllHalves(Check check) {
        List<List<NodeId>> halves = NaiveQuorum.combinations(NODES, List.of(true, false)).stream()
                .map(NaiveQuorum::chosen)
                .toList();
        assertThat(halves).hasSize(1 << NODES);
        halves.forEach(incoming -> halves.forEach(outgoing -> check.check(incoming, outgoing)));
    }

    private static JointConfig joint(List<NodeId> incoming, List<NodeId> outgoing) {
        return new JointConfig(new Majority(incoming), new Majority(outgoing));
    }
}
