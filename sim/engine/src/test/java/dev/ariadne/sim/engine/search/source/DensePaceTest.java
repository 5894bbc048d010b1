package dev.ariadne.sim.engine.search.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.DenseStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DensePaceTest {
    /** The first dense run has failed. The columns are the other runs that fail at the full pace, and the runs that then report failures. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain 1          | paused 8, paused 7, paused 6, paused 5, paused 1
            holds 8, holds 5 | paused 4, paused 3, paused 2, paused 1, paused 1, paused 8, paused 5
            holds 7          | full 1, full 7
            none             | full 1
            """)
    void common_failures_get_pauses_and_rare_ones_are_repeated(String failing, String expected) {
        DensePace pace = new DensePace(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L));
        RunSpec first = pace.applyTo(RunSpec.dense(1, DenseStyle.HOLDS));
        List<String> reporting = new ArrayList<>();

        pace.ended(first, Optional.of(first));
        while (pace.isUndecided()) {
            RunSpec run = pace.next();
            if (run.toleratesFailures()) {
                boolean fails = failing.contains(run.denseStyle().label() + " " + run.seed());
                pace.ended(run, fails ? Optional.of(run) : Optional.empty());
            } else {
                reporting.add((run.pausesRounds() ? "paused " : "full ") + run.seed());
                assertThat(pace.isUndecided()).as("before the run has ended").isTrue();
                pace.ended(run, Optional.empty());
            }
        }

        assertThat(String.join(", ", reporting)).isEqualTo(expected);
        assertThat(pace.applyTo(RunSpec.dense(2, DenseStyle.HOLDS)).toleratesFailures())
                .isFalse();
    }
}
