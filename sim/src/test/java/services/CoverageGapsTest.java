package services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** Checks that the summary of a passing test names the gaps of the search. */
class CoverageGapsTest {
    private final Launches samples = new Launches(CoverageGapSamples.class);

    private String summary(String... options) throws IOException {
        assertThat(samples.failures("gaps", options)).isEmpty();
        return samples.summary("gaps");
    }

    @Test
    void summary_names_omitted_steps_and_the_handlers_of_a_class_that_never_loaded() throws IOException {
        assertThat(summary())
                .containsPattern("Omitted steps before the fault window: \\S+ on writer\n")
                .containsPattern("Omitted steps after the fault window: \\S+ on writer\n")
                .containsPattern("Omitted steps on machines that the faults spare: .* on spared")
                .contains("Servers that the faults spare: spared", "These faults never happened: RESET")
                .containsPattern("never ran: (CoverageGapSamples.java:\\d+(, |\n)){2}(?!CoverageGap)")
                .doesNotContain("effect of fault", "random times", "did not begin");
    }

    @Test
    void summary_says_why_the_sweep_did_not_begin() throws IOException {
        assertThat(summary("seeds=3")).contains("The sweep did not begin, because it needs at least 8 seeds");
        assertThat(summary("seeds=1..2,5")).contains("because the seeds are a list");
    }

    @Test
    void shard_claims_only_its_own_share() throws IOException {
        assertThat(summary("seeds=24", "shard=1/2")).contains("only shard 1/2").doesNotContain("the sweep is complete");
    }

    @Test
    void summary_names_enums_with_state_mapped_files_and_the_timeouts_of_futures() throws IOException {
        assertThat(samples.failures("hidden_state")).isEmpty();
        assertThat(samples.summary("hidden_state"))
                .contains("Cache keeps its field ids when store restarts", "- store maps a file")
                .containsPattern("never expired: 7 s at \\S+, 8 s at \\S+\n")
                .doesNotContain("Size keeps");
    }
}
