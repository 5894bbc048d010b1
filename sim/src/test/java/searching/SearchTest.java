package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static searching.Launches.find;

import dev.ariadne.sim.engine.search.FailureRate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the sweep, the exhaustive crash test and the analyses of failures through JUnit. */
@Tag("live")
@Tag("rotated")
class SearchTest {
    private static final String HASH = "Trace: .* hash (\\w{16})";
    private static final String PLAN = "-Dsim.plan=(\\S+\\.plan)";

    private final Launches hosts = new Launches(HostSamples.class);
    private final Launches machines = new Launches(MachineSamples.class);

    private static void assertReplays(Launches launches, String method, String report) {
        assertThat(report).doesNotContain("not deterministic");
        String replay = launches.report(method, "plan=" + find(PLAN, report));
        assertThat(find(HASH, replay)).isEqualTo(find(HASH, report));
    }

    @Test
    void sweep_finds_a_bug_that_random_faults_miss() {
        assertThat(machines.failures("rotates_a_file", "sweep=false")).isEmpty();
        String report = machines.failures("rotates_a_file", "seeds=300").get(0);
        assertThat(report).contains("NoSuchFileException", "when server uses its disk at MachineSamples.java");
        assertReplays(machines, "rotates_a_file", report);
    }

    @Test
    void bad_option_is_reported_in_one_line() {
        assertThat(hosts.report("one_interrupted_compaction", "inevitable=3")).contains("a number of runs from 12");
    }

    @Test
    void crash_at_every_disk_call_finds_a_window_between_two_calls() throws IOException {
        String report = machines.report("deletes_before_renaming");
        assertThat(report).contains("state", "Minimal faults (1 of 1)");
        assertReplays(machines, "deletes_before_renaming", report);
        assertThat(machines.failures("renames_atomically")).isEmpty();
        String summary = machines.summary("renames_atomically");
        long crashes = Long.parseLong(find("(\\d+) crash-in-call", summary));
        assertThat(summary).contains(crashes + 1 + " runs passed").doesNotContain("warning");
        assertThat(crashes).isGreaterThanOrEqualTo(4 * Long.parseLong(find("every disk call: (\\d+) calls", summary)));
    }

    @Test
    void crash_test_that_ends_early_does_not_claim_every_disk_call() throws IOException {
        assertThat(machines.failures("deletes_before_renaming", "failures=1", "shrink=0"))
                .hasSize(1);
        assertThat(machines.summary("deletes_before_renaming"))
                .contains("The crash test ended early")
                .doesNotContain("every disk call");
    }

    @Test
    void sweep_crashes_between_the_deletion_and_the_rename_of_a_move() {
        assertThat(machines.report("checkpoints_without_an_atomic_move", "failures=1", "shrink=0"))
                .contains("NoSuchFileException", "of the sweep");
    }

    @Test
    void crash_at_every_disk_call_does_not_pass_without_a_crash() {
        assertThat(machines.report("allows_no_faults")).contains("no server used its disk while faults were allowed");
    }

    @Test
    void analysis_finds_the_random_choice_that_decided_a_failure() throws IOException {
        String report = hosts.report("decided_at_three_seconds", "inevitable=320");
        assertThat(Double.parseDouble(find("inevitable between (\\S+) s", report)))
                .isBetween(2.99, 3.0);
        assertThat(Double.parseDouble(find("inevitable between .* and (\\S+) s", report)))
                .isBetween(3.0, 3.01);
        Path top = Path.of(System.getProperty("ariadne.top"));
        assertThat(top.resolve(find("Page: +(\\S+)", report)))
                .content()
                .contains("The failure became inevitable between");
    }

    @Test
    void analysis_names_the_fault_that_decided_a_failure() {
        assertThat(hosts.report("one_interrupted_compaction", "inevitable=true"))
                .contains("The failure became inevitable at ")
                .containsPattern("#{20} 100% {2}after: ");
        assertThat(hosts.report("always_fails", "inevitable=true")).contains("inevitable from the start");
    }

    @Test
    void report_says_how_many_passing_seeds_confirm_a_fix() {
        String report = hosts.report("decided_at_three_seconds", "keepGoing=true");
        FailureRate rate = new FailureRate(Long.parseLong(find("(\\d+) of 100 failed", report)), 100);
        assertThat(report).contains("; " + rate.seedsToConfirmFix() + " passing seeds would confirm a fix (99%)");
    }

    /** Simulates bugs with random rates, and keeps those that show the observed rate. */
    @Test
    void one_unfixed_bug_in_a_hundred_passes_that_many_seeds() {
        long needed = new FailureRate(2, 20).seedsToConfirmFix();
        SplittableRandom random = new SplittableRandom(1);
        int bugs = 0;
        double missed = 0;
        while (bugs < 20_000) {
            double rate = random.nextDouble();
            if (random.doubles(20).filter(seed -> seed < rate).count() == 2) {
                bugs++;
                missed += Math.pow(1 - rate, (double) needed);
            }
        }
        assertThat(missed / bugs).isCloseTo(0.01, within(0.002));
    }

    @Test
    void single_seed_on_machines_runs_twice() {
        assertThat(runs())
                .as("the warm-up may differ from later runs in a new JVM")
                .isBetween(2, 3);
        assertThat(runs()).isEqualTo(2);
        assertThat(runs("seed=1")).isEqualTo(2);
    }

    private int runs(String... options) {
        System.setProperty("searching.runs", "");
        assertThat(machines.failures("counts_its_runs", options)).isEmpty();
        return System.clearProperty("searching.runs").length();
    }
}
