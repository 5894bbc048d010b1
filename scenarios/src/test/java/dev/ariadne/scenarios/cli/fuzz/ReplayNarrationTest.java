package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReplayNarrationTest {
    /** In this seed, node 2 loses its disk and is restarted 15 times. */
    @Test
    void replay_of_the_readme_explains_a_wiped_node_once_and_ends_with_a_summary() {
        Console replay = Console.run("replay", "swarm", "--seed", "17");

        assertThat(replay.exitCode()).isZero();
        assertThat(replay.out())
                .contains("FAULT node 2 loses its whole disk")
                .containsOnlyOnce("node 2 stays down, as it must")
                .doesNotContain("not formatted")
                .containsPattern("node 1 fails to start: .* \\(injected\\)")
                .containsPattern("(?s)This run lasted .* with 50 faults and 2 elected leaders.*"
                        + "\\RPASSED: no check failed.\\Rtrace hash: \\p{XDigit}{16}\\R$")
                .doesNotContain("=", "reached:");
    }

    /** This scenario chooses its faults during the run, so its plan has none at first. */
    @Test
    void replay_counts_only_the_faults_that_it_lists() {
        String out = Console.run("replay", "steps", "--seed", "17").out();

        long listed = out.lines().filter(line -> line.contains(" s  FAULT ")).count();
        assertThat(listed).isPositive();
        assertThat(Pattern.compile("\\d+ faults").matcher(out).results().map(MatchResult::group))
                .containsExactly(listed + " faults");
    }
}
