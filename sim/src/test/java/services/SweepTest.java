package services;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Checks the bugs that the default search finds, the limits that it respects, and the coverage that it reports. */
@Tag("live")
@Tag("rotated")
class SweepTest {
    private static final Path FILES = Path.of("target", "sim", "SweepSamples.correct");

    private final Launches samples = new Launches(SweepSamples.class);

    private String report(String method, String... options) {
        List<String> all = new ArrayList<>(List.of("failures=1", "threads=1", "shrink=0"));
        all.addAll(List.of(options));
        return samples.report(method, all.toArray(String[]::new));
    }

    private void assertFoundOnlyBySweep(String method) {
        assertThat(report(method)).contains("1 run of the sweep");
        assertThat(samples.failures(method, "sweep=false")).isEmpty();
    }

    @Test
    void failure_of_the_sweep_is_shrunk_to_one_fault_at_a_named_line_and_replays() {
        String report = report("narrow_window", "shrink=60");

        assertThat(report)
                .contains("Minimal faults (1 of", "when server uses its disk at NarrowWindows.java:")
                .doesNotContain("Hashes:");
        assertThat(report("narrow_window", "plan=" + find("-Dsim.plan=(\\S+)", report)))
                .contains(find("(hash \\w+)", report));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "narrow_window",
                "rewrite",
                "deleteAndRename",
                "compaction",
                "markFirst",
                "bufferedWriter",
                "storeAndPublish"
            })
    @Tag("sampled")
    void crash_between_adjacent_operations_is_found_within_twelve_runs_of_any_range(String server) {
        for (long first : List.of(70_003, 5_001, 1).subList(0, Samples.count(3))) {
            assertThat(report(server, "seeds=" + first + ".." + (first + 11)))
                    .contains("could not find the following element");
        }
    }

    @Test
    void process_without_steps_crashes_at_its_disk_calls() {
        assertFoundOnlyBySweep("replaces_a_file_without_steps");
    }

    @Test
    void one_outage_lasts_longer_than_five_minutes() {
        assertFoundOnlyBySweep("tolerates_five_minutes");
    }

    @Test
    void outage_just_above_a_timeout_of_the_program_is_tried() {
        assertFoundOnlyBySweep("fails_just_above_its_timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"declares_its_longest_outage", "declares_its_window"})
    void explicit_limit_is_not_exceeded(String method) throws IOException {
        assertThat(samples.failures(method)).isEmpty();
        assertThat(samples.summary(method)).contains("Longest outage: 10 s");
    }

    @Test
    void random_outage_outlasts_the_window_if_the_test_requests_that() {
        assertThat(report("requests_outages_longer_than_the_window")).contains("a gap of", "-Dsim.seed=");
    }

    @Test
    void outage_that_the_budget_cuts_short_gets_a_warning() throws IOException {
        assertThat(samples.failures("requests_outages_longer_than_the_budget")).isEmpty();
        assertThat(samples.summary("requests_outages_longer_than_the_budget")).contains("An outage was cut short");
    }

    @Test
    void abandoned_request_arrives_after_newer_ones() {
        assertThat(report("overwritten_by_an_abandoned_request", "shrink=60"))
                .containsPattern("one message from writer to register arrives .* late")
                .contains("A request that writer had abandoned reached register", "the run passes if the fault lasts");
    }

    @Test
    void earlier_leader_returns_while_its_successor_is_away() {
        assertThat(report("earlier_leader_returns", "shrink=60"))
                .contains(
                        "Found duplicate",
                        "Minimal faults (2 of",
                        "Faults.lasting",
                        "between left and",
                        "between right and");
    }

    @Test
    void step_that_only_a_fault_reaches_gets_a_further_fault() {
        assertFoundOnlyBySweep("crashes_in_its_recovery");
    }

    @Test
    void passing_test_states_what_it_has_not_tried() throws IOException {
        assertThat(samples.failures("correct", "seeds=9")).isEmpty();
        String handler = SweepSamples.line("never runs");

        assertThat(samples.summary("correct"))
                .containsPattern("Sweep: 4 runs tried \\d+ of \\d+ steps .*; about \\d+ more seeds would complete")
                .contains("Timeouts that never expired: 1200 s at " + SweepSamples.line("never expires"))
                .contains("Error handlers that never ran: ", handler, "Injected only at random times: DRIFT");
        assertThat(FILES.resolve("coverage.html"))
                .content()
                .containsPattern("// saves the request<div>.*kill \\d/\\d")
                .contains("// never runs<div><span class=none>this error handler never ran");
        assertThat(coverage().get("complete").asBoolean()).isFalse();
        assertThat(coverage().get("unusedHandlers").toString()).contains(handler);
        assertThat(faults("untried")).isNotEmpty();
    }

    @Test
    void complete_sweep_does_not_depend_on_the_number_of_threads_and_shards_divide_it() throws IOException {
        assertThat(samples.failures("correct", "threads=1", "seeds=60")).isEmpty();
        String summary = samples.summary("correct");
        Set<String> all = faults("tried");
        assertThat(summary).contains("(100%) at those steps; the sweep is complete");
        assertThat(samples.failures("correct", "threads=3", "seeds=60")).isEmpty();
        assertThat(samples.summary("correct")).isEqualTo(summary);

        Set<String> ofShards = new TreeSet<>();
        for (String shard : List.of("1/2", "2/2")) {
            assertThat(samples.failures("correct", "seeds=80", "shard=" + shard))
                    .isEmpty();
            assertThat(faults("tried")).hasSizeLessThan(all.size());
            ofShards.addAll(faults("tried"));
        }
        assertThat(ofShards).containsAll(all);
    }

    @Test
    void next_job_resumes_the_sweep_and_ignores_corrupted_progress(@TempDir Path folder) throws IOException {
        String[] options = {"seeds=10", "progress=" + folder};
        assertThat(samples.failures("correct", options)).isEmpty();
        String first = samples.summary("correct");
        assertThat(first)
                .contains("Stage 1 is complete: one fault at each commit")
                .doesNotContain("earlier jobs");
        Set<String> triedFirst = faults("tried");
        assertThat(triedFirst).anyMatch(fault -> fault.contains("kill"));

        assertThat(samples.failures("correct", options)).isEmpty();
        assertThat(samples.summary("correct")).containsPattern("Stage 1 is complete: .* in earlier jobs");
        assertThat(faults("tried")).isNotEmpty().noneMatch(fault -> fault.contains("kill"));
        triedFirst.removeAll(faults("tried")); // this job can repeat a fault with another duration
        assertThat(faults("triedInEarlierJobs")).isNotEmpty().isEqualTo(triedFirst);

        assertThat(samples.failures("correct", "seeds=8", "progress=" + folder, "holdMillis=15"))
                .isEmpty();
        assertThat(samples.summary("correct"))
                .contains("Only tried on earlier code")
                .doesNotContain("earlier jobs");

        Files.write(folder.resolve("SweepSamples.correct.progress"), new byte[] {-1, 0, -2});
        assertThat(samples.failures("correct", options)).isEmpty();
        assertThat(samples.summary("correct")).isEqualTo(first);
        Path file = Files.createFile(folder.resolve("file"));
        assertThat(report("correct", "progress=" + file)).endsWith("is a file; name a folder");
    }

    @Test
    void batch_with_a_time_limit_searches_for_data_races_even_after_a_failure() {
        assertThat(samples.failures("loses_an_update_of_a_plain_field", "time=60m", "shrink=0"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("[the seed]"),
                        second -> assertThat(second).contains("[the count]"));
        assertThat(samples.failures("loses_an_update_of_a_plain_field", "time=60m", "shrink=0", "dataRaces=false"))
                .hasSize(1);
    }

    private static JsonNode coverage() throws IOException {
        return new ObjectMapper()
                .readTree(FILES.resolve("results.json").toFile())
                .get("coverage");
    }

    /** Returns the faults in one of the lists of each step, each with its step's ID. */
    private static Set<String> faults(String list) throws IOException {
        Set<String> faults = new TreeSet<>();
        for (JsonNode step : coverage().get("steps")) {
            step.get(list).forEach(fault -> faults.add(step.get("id") + " " + fault));
        }
        return faults;
    }

    @Test
    void fault_can_be_scripted_at_a_source_line() {
        assertThat(samples.failures("scripts_a_fault")).isEmpty();
    }

    @Test
    void scripted_line_that_no_seed_reaches_fails_the_test() throws IOException {
        assertThat(report("scripts_a_fault_at_a_line_without_a_step"))
                .startsWith("No machine sent a message or used its disk at " + SweepSamples.line("never runs"));
    }
}
