package dev.ariadne.sim.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.run.FailureKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureGroupsTest {
    private final FailureGroups<String> groups = new FailureGroups<>();

    private void add(long seed, String oracle, String what) {
        SeedFailure failure =
                new SeedFailure(seed, "", new Violation(oracle, 5, what), new FailureKind.NoStack(what, null));
        groups.add(FailureKind.of(failure), what, seed, true);
    }

    @Test
    void failures_without_a_stack_are_grouped_by_the_opening_words_of_their_messages() {
        String start = " cannot start on a disk that is well: ";
        add(3, "Starts", "zk2" + start + "the epoch, 3, is older than the last zxid, 34359738368");
        add(4, "Starts", "zk1" + start + "the epoch, 12, is older than the last zxid, 17");
        add(5, "Starts", "zk1" + start + "proposal was cached out of order: 34 > 12");
        add(6, "Answers", "clients have none after 300 s: zk1 LEADING, zk2 DOWN, zk3 DOWN");
        add(7, "Answers", "clients have none after 300 s: zk1 DOWN, zk2 LEADING, zk3 FOLLOWING");
        assertThat(groups.largestFirst())
                .extracting(FailureGroups.Group::seeds)
                .containsExactly(List.of(3L, 4L), List.of(6L, 7L), List.of(5L));
    }
}
