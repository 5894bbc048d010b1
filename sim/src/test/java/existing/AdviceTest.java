package existing;

import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import existing.library.Notes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import services.SeparateFolder;

/** Checks the mode {@code -Dsim.all=faults}. */
class AdviceTest {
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
    void each_oracle_reports_its_bug_once_and_the_build_stays_green() throws IOException {
        assertThat(run(NotesExamples.Buggy.class, "sim.all=faults").values()).containsOnly("SUCCESSFUL");

        String summary = summary();
        assertThat(summary)
                .contains(
                        "Tried 8 of 8 faults at the steps of 7 tests (connection reset: 1, failed write: 6, lost response: 1). Findings: 6.")
                .containsPattern(
                        "catches in Notes.saveAndIgnoreErrors .*\n +In 2 runs, .* after a failed write at Notes.java:17")
                .containsPattern("catches in Notes.publishWithRetry .*\n +In \\S+retries after a lost response")
                .containsPattern(
                        "Notes.saveAndReplaceError .* throws IllegalStateException instead of the injected error")
                .contains("An uncaught exception ends the thread that runs Notes.lambda$saveInBackground")
                .contains("The test never returns from Notes.saveAndSignalOnlySuccess")
                .contains("The test never returns from Notes.saveAndPollForSuccess");
        JsonNode json =
                new ObjectMapper().readTree(Path.of("target/sim/summary.json").toFile());
        assertThat(json.get("status").asText()).isEqualTo("passed");
        assertThat(json.at("/advice/findings")).hasSize(6);
        assertThat(replay(NotesExamples.Buggy.class, find("(Replay: .*#retries.*)", summary)))
                .contains("FAILED", "expected: 1", "but was: 2");
    }

    @Test
    void correctly_reported_error_is_not_a_finding() throws IOException {
        assertThat(run(NotesExamples.Correct.class, "sim.all=faults").values()).containsOnly("SUCCESSFUL");

        assertThat(summary()).contains("Tried 3 of 3 faults at the steps of 3 tests (failed write: 3). Findings: 0.");
    }

    @Test
    @Tag("live")
    void broken_test_still_fails_and_a_test_without_steps_is_named() throws IOException {
        assertThat(run(NotesExamples.WithoutSteps.class, "sim.all=faults").get("is_broken()"))
                .startsWith("FAILED");

        assertThat(summary())
                .contains("No fault was injected")
                .containsPattern("No fault was tried in 1 test without a step .*: \\S+writes_its_own_file\\.");
    }
}
