package existing;

import static existing.SuiteRuns.inProject;
import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
class VariedRunsTest {
    private static String resultWith(String options) {
        return only(run(FileExamples.Polled.class, "sim.all=true sim.seeds=1 sim.shrink=0 " + options));
    }

    @Test
    void failure_of_a_varied_run_fails_the_build_and_replays() throws IOException {
        assertThat(resultWith("")).startsWith("FAILED");

        assertThat(summary()).contains("0 passed, and 1 failed", "Flaky test: ", "failing run");
        assertThat(replay(FileExamples.Polled.class, summary()))
                .startsWith("FAILED")
                .contains("text");
    }

    @Test
    void build_passes_without_the_variations() {
        assertThat(resultWith("sim.vary=false")).isEqualTo("SUCCESSFUL");
    }

    @Test
    void failure_of_a_varied_run_can_be_accepted(@TempDir Path top) {
        for (String option : List.of("sim.accept=true", "sim.accept=false")) {
            assertThat(only(inProject(
                            top,
                            List.of(FileExamples.Polled.class),
                            "sim.all=true sim.seeds=1 sim.shrink=0 " + option)))
                    .startsWith("ABORTED Accepted in ariadne-accepted.txt");
        }
    }
}
