package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

@Tag("live")
class VariedRunsTest {
    private static final String TEST = "relies_on_sorted_directory";

    private final Launches samples = new Launches(VariedSamples.class);

    @Test
    void failure_that_needs_a_variation_fails_the_test() {
        assertThat(samples.report(TEST, "shrink=0")).contains("[listing]");
        assertThat(samples.failures(TEST, "vary=false")).isEmpty();
    }

    @Test
    void summary_says_if_the_time_limit_has_prevented_all_varied_runs() throws IOException {
        assertThat(samples.failures("outlasts_a_second", "time=1s", "seeds=10", "threads=1"))
                .isEmpty();
        assertThat(samples.summary("outlasts_a_second")).contains("The search omitted the varied runs");
    }

    @Test
    void report_names_only_the_necessary_variation() {
        String report = samples.report(TEST, "failures=1");

        assertThat(report)
                .containsOnlyOnce("The run fails only if")
                .contains("only if directories are not listed in alphabetical order", "data was listed as")
                .doesNotContain("may not need");
        assertThat(samples.report(TEST, "plan=" + find("Replay: .*-Dsim.plan=(\\S+)", report)))
                .contains(find("(hash \\w+)", report));
    }
}
