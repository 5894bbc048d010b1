package planted;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** Checks that experiments explain the failures of {@link UnpatternedBugs}, and that shrinking keeps only the fault that matters. */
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
    @Tag("live")
    void crash_between_two_writes_gets_its_window_and_replays_with_the_same_cause() {
        String report = BUGS.report("crash_between_two_writes", "failures=1");

        assertThat(cause(report)).endsWith("after " + line("debit") + " and before " + line("credit") + ".");
        assertThat(report).contains("uses its disk at", "first difference").doesNotContain("response from");

        String replay = BUGS.report("crash_between_two_writes", Launches.find("-Dsim.(plan=[^\\s']+)", report));
        assertThat(replay).contains(Launches.find("(hash \\w+)", report), cause(report));
    }

    @Test
    @Tag("live")
    void changed_clock_is_named_with_the_line_that_read_it() {
        assertThat(cause(BUGS.report("ids_from_the_wall_clock", "failures=1")))
                .contains("moved the wall clock that " + line("clock") + " reads");
    }

    @Test
    @Tag("live")
    void state_that_a_restart_lost_is_named() {
        String report = BUGS.report("counter_in_memory", "failures=1");

        assertThat(cause(report)).contains("lost the contents of NEXT, which " + line("counter"));
        assertThat(report).doesNotContain("holder");
    }

    @Test
    @Tag("live")
    void exception_that_skips_a_release_outranks_harmless_lost_state() {
        assertThat(cause(BUGS.report("permit_leaked_by_an_exception", "failures=1")))
                .contains("exception at " + line("call with a permit"), "change of permits at " + line("release"));
    }

    @Test
    @Tag("live")
    void swallowed_exception_is_named_with_its_catch_clause() {
        assertThat(cause(BUGS.report("swallowed_write_error", "failures=1")))
                .contains(line("failing write"), "caught at " + line("swallow"));
    }

    @Test
    @Tag("live")
    void call_that_a_disk_fault_changed_without_an_exception_is_named() {
        assertThat(cause(BUGS.report("ignored_short_write", "failures=1"))).contains(line("short write"));
    }

    @Test
    @Tag("live")
    void exception_that_was_left_in_a_future_is_named() {
        assertThat(cause(BUGS.report("periodic_task_ends_at_its_first_exception", "failures=1")))
                .contains(line("heartbeat"), "left in a future");
    }

    @Test
    void shrinking_does_not_slide_to_another_bug_with_the_same_assertion() {
        assertThat(BUGS.report("two_bugs_with_one_assertion"))
                .contains("Minimal faults (1 of 2)", "of batch at " + line("first gap"));
    }

    @Test
    void scripted_fault_is_listed_with_its_effects_but_one_experiment_confirms_no_cause() {
        assertThat(BUGS.report("scripted_kill"))
                .containsSubsequence("crash (kill -9) of ids (scripted)", "No cause was confirmed", line("counter"))
                .doesNotContain("Likely cause");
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
