package episodes;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** Checks the summaries, reports and replays of tests with episodes through JUnit. */
class EpisodeReportsTest {
    private static final String HASH = "Trace: .* hash (\\w{16})";

    private final Launches samples = new Launches(EpisodeSamples.class);

    private void assertReplays(String method, String report) {
        String[] options = Pattern.compile("-Dsim\\.(\\S+)")
                .matcher(find("Replay: (.*)", report))
                .results()
                .map(option -> option.group(1))
                .toArray(String[]::new);
        String replay = samples.report(method, options);
        assertThat(report).doesNotContain("not deterministic");
        assertThat(find(HASH, replay)).isEqualTo(find(HASH, report));
        assertThat(replay.lines().findFirst()).isEqualTo(report.lines().findFirst());
    }

    @Test
    void summary_counts_the_episodes_and_does_not_depend_on_the_number_of_threads() throws IOException {
        assertThat(samples.failures("correct_ledger", "threads=1")).isEmpty();
        String summary = samples.summary("correct_ledger");
        assertThat(summary).contains("50 completed operations", "10 episodes");
        assertThat(samples.failures("correct_ledger", "threads=2")).isEmpty();
        assertThat(samples.summary("correct_ledger")).isEqualTo(summary);
    }

    @Test
    @Tag("nightly")
    void failure_in_a_later_episode_is_shrunk_and_replays_from_its_replay_line() {
        String report = samples.report("torn_ledger", "seeds=2..2");
        assertThat(report).containsPattern("\\(seed 2, episode (?!1,)\\d+, at ").contains("Minimal faults (1 of");
        assertReplays("torn_ledger", report);
    }

    @Test
    @Tag("live")
    void option_selects_the_episodes_that_run() {
        assertThat(samples.report("fails_after_the_episodes", "seed=1", "faults=none"))
                .contains("(seed 1, at ", "but was: 15");
        assertThat(samples.report("fails_after_the_episodes", "seed=1", "episodes=1,3", "faults=none"))
                .contains("but was: 10");
    }

    @Test
    @Tag("live")
    void fault_of_the_sweep_in_an_episode_is_shrunk_and_replays_from_its_replay_line() {
        String report = samples.report("fast_torn_ledger");
        assertThat(report).contains("Minimal faults (1 of", "-Dsim.plan=");
        assertReplays("fast_torn_ledger", report);
    }

    @Test
    void episodes_without_any_fault_do_not_pass() {
        assertThat(samples.report("clients_finish_before_any_fault")).contains("None of the requested faults happened");
    }

    @Test
    void test_on_a_machine_can_have_episodes() {
        assertThat(samples.failures("on_a_machine")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            episodes=2        | -Dsim.episodes selects episodes of a seed; use it only together with -Dsim.seed
            seed=1 episodes=x | -Dsim.episodes: 'x' is not the number of an episode; write 7, or 3,7
            seed=1 episodes=6 | -Dsim.episodes selects episode 6, but seed 1 runs 5 episodes.
            """)
    void bad_selection_is_rejected(String options, String message) {
        assertThat(samples.report("correct_ledger", options.split(" "))).contains(message);
    }
}
