package programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Uses the entries that version 0.7.0 has written for {@link Hangs}. That version reported most of these deadlocks only by their symptoms. */
@Tag("live")
class AcceptedDeadlocksTest {
    private static final Launches SAMPLES = new Launches(Hangs.class);

    @TempDir
    Path top;

    private Path file;

    @BeforeEach
    void copyAcceptedFindings() throws IOException {
        String entries = Files.readString(Path.of("src/test/resources/searching/released/deadlocks.txt"));
        String module = top.relativize(Path.of("").toAbsolutePath()) + ":";
        file = Files.writeString(top.resolve(AcceptedFile.NAME), entries.replace(" in=", " in=" + module));
    }

    private List<String> job(String test, String... options) {
        return SAMPLES.failures(
                test,
                ObjectArrays.concat(new String[] {"shrink=0", "dataRaces=false", "top=" + top}, options, String.class));
    }

    private List<String> entriesOf(String test) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("finding Hangs." + test + " "))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upgrade",
                "condition",
                "join",
                "future",
                "initializers",
                "interruptible",
                "blockedServer",
                "timeout",
                "assertionAfterTimeout",
                "await"
            })
    void old_entry_still_accepts_its_bug(String test) throws IOException {
        assertThat(job(test)).isEmpty();
        assertThat(SAMPLES.summary(test)).contains("accepted ").doesNotContain("stale ");
    }

    /** Replaces the file's entries, and keeps the header of version 0.7.0. */
    private void keepOnly(String entry) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll("(?m)^finding .*\\R", "") + entry);
    }

    @Test
    void accepting_again_adds_the_deadlock_and_renews_only_that_test() throws IOException {
        String old = entriesOf("upgrade").get(0);
        assertThat(job("upgrade", "accept=true")).isEmpty();
        assertThat(entriesOf("upgrade")).hasSize(2).contains(old);
        assertThat(job("upgrade")).isEmpty();
        assertThat(job("timeout")).isEmpty();

        String deadlock = entriesOf("upgrade").stream()
                .filter(line -> !line.equals(old))
                .findAny()
                .orElseThrow();
        Files.writeString(file, Files.readString(file).replace(deadlock, ""));
        assertThat(job("upgrade")).singleElement().asString().contains("Deadlock at ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "timeout", "await"})
    void new_entry_for_a_wait_does_not_hide_a_deadlock(String test) throws IOException {
        Files.write(file, entriesOf(test));
        assertThat(job(test)).singleElement().asString().contains("Deadlock at ");
    }

    @Test
    void accepted_wait_does_not_hide_a_cycle_of_monitors_and_locks() throws IOException {
        keepOnly(entriesOf("upgrade").get(0).replace("Hangs.upgrade", "Hangs.locks"));

        assertThat(job("locks")).singleElement().asString().contains("Deadlock at ");
    }

    @Test
    void accepted_cycle_does_not_hide_an_assertion() throws IOException {
        keepOnly(entriesOf("interruptible").get(0).replace("Hangs.interruptible", "Hangs.assertionDuringCycle"));

        assertThat(job("assertionDuringCycle")).singleElement().asString().contains("expected: <1>");
    }

    @Test
    void accepted_assertion_does_not_hide_a_deadlock() {
        assertThat(job("unrelatedAssertion")).singleElement().asString().contains("Deadlock at ");
    }

    @Test
    void entry_of_another_symptom_does_not_hide_a_deadlock() throws IOException {
        keepOnly(entriesOf("timeout").get(0).replace("Hangs.timeout", "Hangs.upgrade"));

        assertThat(job("upgrade")).singleElement().asString().contains("Deadlock at ");
    }
}
