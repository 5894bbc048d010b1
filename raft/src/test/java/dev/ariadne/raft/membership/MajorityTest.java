package dev.ariadne.raft.membership;

import static dev.ariadne.raft.membership.NaiveQuorum.combinations;
import static dev.ariadne.raft.membership.NaiveQuorum.votes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares all cases of up to five voters with brute-force definitions. */
class MajorityTest {
    private static final int VOTERS_MAX = 5;

    @Test
    void any_two_quorums_share_a_voter_and_no_smaller_size_would_do() { // §5.2
        for (int n = 1; n <= VOTERS_MAX; n++) {
            int size = of(n).size();
            assertThat(2 * size).as("two quorums of %s", n).isGreaterThan(n);
            assertThat(2 * (size - 1)).as("two sets below a quorum of %s", n).isLessThanOrEqualTo(n);
        }
    }

    @Test
    void vote_is_decided_exactly_when_the_missing_responses_cannot_change_it() {
        for (int n = 1; n <= VOTERS_MAX; n++) {
            for (List<Boolean> answers : combinations(n, Arrays.asList(true, false, null))) {
                assertThat(of(n).vote(votes(answers)))
                        .as("%s", answers)
                        .isEqualTo(NaiveQuorum.vote(of(n).voters(), List.of(), answers));
            }
        }
    }

    @Test
    void votes_of_non_members_do_not_count() {
        Map<NodeId, Boolean> votes = new TreeMap<>(Map.of(NodeId.of(1), true, NodeId.of(8), true, NodeId.of(9), true));
        assertThat(of(3).vote(votes)).isEqualTo(VoteResult.PENDING);
    }

    @Test
    void the_committed_index_is_the_highest_that_a_quorum_has() { // §5.3
        for (int n = 1; n <= VOTERS_MAX; n++) {
            for (List<Long> acknowledged : combinations(n, List.of(0L, 1L, 2L, 5L, 7L))) {
                assertThat(of(n).committedIndex(voter -> acknowledged.get((int) voter.value() - 1)))
                        .as("%s", acknowledged)
                        .isEqualTo(NaiveQuorum.committed(of(n).voters(), List.of(), acknowledged));
            }
        }
    }

    @Test
    void empty_majority_wins_every_vote_and_commits_everything() {
        assertThat(of(0).committedIndex(voter -> 0)).isEqualTo(Long.MAX_VALUE);
        assertThat(of(0).vote(new TreeMap<>())).isEqualTo(VoteResult.WON);
    }

    @Test
    void a_configuration_lists_each_voter_once_in_ascending_order() {
        assertThat(Configuration.of(3, 1, 3, 2)).isEqualTo(Configuration.of(1, 2, 3));
        assertThat(Configuration.of(3, 1, 3, 2).quorum().incoming().size()).isEqualTo(2);
    }

    private static Majority of(int n) {
        return new Majority(LongStream.rangeClosed(1, n).mapToObj(NodeId::of).toList());
    }
}
