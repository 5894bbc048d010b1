package existing;

import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
class VariedRunsTest {
    private static String resultWith(String options) {
        return only(run(FileExamples.Polled.class, "sim.all=true sim.seeds=1 sim.shrink=0 " + options));
    }

    @Test
    void failure_of_a_varied_run_warns_and_replays() throws IOException {
        assertThat(resultWith("sim.strict=false")).isEqualTo("SUCCESSFUL");

        assertThat(summary()).contains("1 passed, and 0 failed", "Warnings:", "failing run");
        assertThat(replay(FileExamples.Polled.class, summary()))
                .startsWith("FAILED")
                .contains("text");
    }

    @Test
    void strict_build_fails_unless_the_variations_are_off() {
        assertThat(resultWith("sim.strict=true")).startsWith("FAILED");
        assertThat(resultWith("sim.strict=true sim.vary=false")).isEqualTo("SUCCESSFUL");
    }
}
