package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** A rejection that only the pace of a dense run causes is not a finding. */
@Tag("live")
@Tag("rotated")
class RateLimitTest {
    private final Launches samples = new Launches(RateLimitSamples.class);

    @ParameterizedTest
    @ValueSource(strings = {"token_bucket", "http_429", "bounded_pool"})
    void limit_is_named_in_the_summary(String method) throws IOException {
        assertThat(samples.failures(method, "shrink=0")).isEmpty();
        assertThat(samples.summary(method)).contains("- At the pace of a dense run, operations of app fail with");
    }

    @Test
    void summary_says_that_declared_rejections_leave_little_to_check() throws IOException {
        assertThat(samples.failures("declared", "shrink=0")).isEmpty();
        assertThat(samples.summary("declared")).contains("so those runs check little");
    }

    @Test
    void rejection_at_the_usual_pace_is_a_finding() {
        assertThat(samples.report("limit_below_the_usual_pace", "shrink=0")).startsWith("Failure without a fault");
    }

    @Test
    void race_with_the_exception_of_the_limit_is_found_in_paused_rounds_and_replays() {
        String report = samples.report("race_behind_a_limit", "shrink=0");

        assertThat(report).startsWith("Failure without a fault").contains("its operations run in rounds, and");
        assertThat(samples.report("race_behind_a_limit", "plan=" + find("Replay: .*-Dsim.plan=(\\S+)", report)))
                .contains(find("(hash \\w+)", report));
    }

    @Test
    void rare_failure_is_reported_at_the_full_pace() {
        assertThat(samples.report("rare_failure", "shrink=0"))
                .contains("IOException: rare", "in rounds without pauses");
    }
}
