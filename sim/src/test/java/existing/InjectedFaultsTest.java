package existing;

import static existing.SuiteRuns.inProject;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static searching.Launches.find;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import existing.library.Notes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import services.SeparateFolder;

/** Checks the mode {@code -Dsim.all=faults}. */
class InjectedFaultsTest {
    private final ClassLoader original = Thread.currentThread().getContextClassLoader();

    @BeforeEach
    void moveLibraryTo(@TempDir Path classes) throws IOException {
        Thread.currentThread().setContextClassLoader(SeparateFolder.moveTo(classes, Notes.class, original));
    }

    @AfterEach
    void restoreLoader() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void each_oracle_reports_its_bug_once_and_fails_the_first_test_that_shows_it() throws IOException {
        assertThat(run(NotesExamples.Buggy.class, "sim.all=faults").values())
                .filteredOn(result -> result.startsWith("FAILED Error handling: "))
                .hasSize(6);

        String summary = summary();
        assertThat(summary)
                .contains(
                        "Findings: 6.",
                        "Ariadne injected 8 faults (connection reset: 1, failed write: 6, lost response: 1).")
                .containsPattern("catches in Notes.saveAndIgnoreErrors .*\n +After a failed write at Notes.java:17")
                .containsPattern("catches in Notes.publishWithRetry .*\n +After a lost response")
                .containsPattern(
                        "Notes.saveAndReplaceError .* throws IllegalStateException instead of the injected error")
                .contains("An uncaught exception ends the thread that runs Notes.lambda$saveInBackground")
                .contains("The test never returns from Notes.saveAndSignalOnlySuccess")
                .contains("The test never returns from Notes.saveAndPollForSuccess");
        JsonNode json =
                new ObjectMapper().readTree(Path.of("target/sim/summary.json").toFile());
        assertThat(json.get("status").asText()).isEqualTo("failed");
        assertThat(json.at("/findings")).hasSize(6);
        assertThat(replay(NotesExamples.Buggy.class, find("(Replay: .*#retries.*)", summary)))
                .contains("FAILED", "expected: 1", "but was: 2");
        assertThat(replay(NotesExamples.Buggy.class, find("(Replay: .*#loses_thread.*)", summary)))
                .as("the replay of a finding with which the test itself passes")
                .startsWith("FAILED An uncaught exception ends the thread");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void accepted_findings_pass_until_one_entry_is_removed(@TempDir Path top) throws IOException {
        List<Class<?>> tests = List.of(NotesExamples.Buggy.class);
        assertThat(inProject(top, tests, "sim.all=faults sim.accept=true").values())
                .containsOnly("SUCCESSFUL");
        Path file = top.resolve("ariadne-accepted.txt");
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.matches("finding faults \\w{6}-\\w{4} in=.*"))
                .hasSize(6);

        Files.writeString(file, Files.readString(file).replaceAll(".*saveAndReplaceError.*", ""));

        Map<String, String> results = inProject(top, tests, "sim.all=faults");
        assertThat(results.remove("replaces()")).startsWith("FAILED");
        assertThat(results.values()).containsOnly("SUCCESSFUL");
    }

    @Test
    void build_without_an_injected_fault_fails() {
        assertThatThrownBy(() -> run(Undecided.Simulated.class, "sim.all=faults"))
                .hasMessageStartingWith("Ariadne injected no fault");
    }

    @Test
    void correctly_reported_error_is_not_a_finding() throws IOException {
        assertThat(run(NotesExamples.Correct.class, "sim.all=faults").values()).containsOnly("SUCCESSFUL");

        assertThat(summary())
                .contains("Ariadne injected 3 faults (failed write: 3).")
                .doesNotContain("Findings", "Not all faults");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void broken_test_still_fails_and_a_test_without_steps_is_named() throws IOException {
        assertThat(run(NotesExamples.WithoutSteps.class, "sim.all=faults").get("is_broken()"))
                .startsWith("FAILED");

        assertThat(summary())
                .containsPattern("- \\S+writes_its_own_file: No fault was injected, because the main code");
    }
}
