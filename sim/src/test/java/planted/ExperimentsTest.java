package planted;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** Checks that experiments explain the failures of {@link UnpatternedBugs}, and that shrinking keeps only the fault that matters. */
@Tag("live")
@Tag("rotated")
class ExperimentsTest {
    private static final Launches BUGS = new Launches(UnpatternedBugs.class);

    /** Returns the first sentence of the cause, after checking that one fault is left. */
    private static String cause(String report) {
        assertThat(report).contains("Minimal faults (1 of ");
        return Launches.find("Likely cause:\n  (.*)", report);
    }

    private static String line(String mark) {
        return SourceLines.of(UnpatternedBugs.class, mark);
    }

    @Test
    void crash_between_two_writes_gets_its_window_and_replays_with_the_same_cause() {
        String report = BUGS.report("crash_between_two_writes", "failures=1");

        assertThat(cause(report)).endsWith("after " + line("debit") + " and before " + line("credit") + ".");
        assertThat(report).contains("uses its disk at").doesNotContain("response from");

        String replay = BUGS.report("crash_between_two_writes", Launches.find("-Dsim.(plan=[^\\s']+)", report));
        assertThat(replay).contains(Launches.find("(hash \\w+)", report), cause(report));
    }

    @Test
    void harmless_lost_state_is_not_blamed_for_a_leaked_permit() {
        assertThat(BUGS.report("permit_leaked_by_an_exception", "failures=1"))
                .containsSubsequence("Only in the failing run", line("call with a permit"), "No cause was confirmed");
    }

    @Test
    void call_that_a_disk_fault_changed_without_an_exception_is_the_first_difference() {
        assertThat(BUGS.report("ignored_short_write", "failures=1"))
                .containsSubsequence("First difference", line("short write"), "No cause was confirmed");
    }

    @Test
    void shrinking_does_not_slide_to_another_bug_with_the_same_assertion() {
        assertThat(BUGS.report("two_bugs_with_one_assertion"))
                .contains("Minimal faults (1 of 2)", "\" at " + line("first gap"));
    }

    @Test
    void scripted_fault_is_listed_with_the_state_that_it_has_lost() {
        assertThat(BUGS.report("scripted_kill"))
                .containsSubsequence(
                        "crash (kill -9) of ids (scripted)", "passes if Ariadne keeps NEXT", line("counter"));
    }

    @Test
    void report_without_experiments_offers_no_cause() {
        assertThat(BUGS.report("crash_between_two_writes", "failures=1", "shrink=0"))
                .doesNotContain("Likely cause");
    }

    @Test
    void misuse_of_the_api_gets_no_cause() {
        assertThat(BUGS.report("misuse_after_a_process_has_died"))
                .contains("is not a word")
                .doesNotContain("cause", "Experiments");
    }
}
