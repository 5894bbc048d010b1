package races;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import planted.SourceLines;
import searching.Launches;

/** Checks that the search finds each race of {@link RaceSamples}, and that the report names its source lines. */
@Tag("live")
@Tag("rotated")
class RacesTest {
    private static final Launches SAMPLES = new Launches(RaceSamples.class);

    private static String firstLine(String test) {
        return SAMPLES.report(test, "failures=1").lines().findFirst().orElseThrow();
    }

    private static String line(String mark) {
        return SourceLines.of(RaceSamples.class, mark);
    }

    @Test
    void response_that_overtakes_the_registration_of_its_request_is_explained_and_replays() throws IOException {
        String report = SAMPLES.report("register_after_send", "failures=1");

        assertThat(report)
                .startsWith("Race on pending in caller: thread \"reader\" calls pending.remove at "
                        + SourceLines.of(RpcClient.class, "match") + ", before thread \"main\" calls pending.put at "
                        + SourceLines.of(RpcClient.class, "register") + ".")
                .contains(SourceLines.of(RpcClient.class, "send"));
        String plan = Launches.find("-Dsim.plan=(\\S+)", report);
        Path top = Path.of(System.getProperty("ariadne.top"));
        assertThat(Files.readAllLines(top.resolve(plan)))
                .contains("knob scheduling planned")
                .filteredOn(line -> line.startsWith("fault "))
                .singleElement()
                .asString()
                .startsWith("fault 0 hold node=2 site=races.RpcClient.call:");
        assertThat(Files.readString(top.resolve(plan.replace(".plan", ".html"))))
                .contains("Race on pending", "is held for");
        assertThat(SAMPLES.report("register_after_send", "plan=" + plan))
                .contains(Launches.find("(hash \\w+)", report), "Race on pending");
    }

    @Test
    void lost_volatile_increment_shows_the_read_and_the_write() {
        assertThat(SAMPLES.report("volatile_increment", "failures=1"))
                .containsPattern("Race on count in app: thread \"worker-.\" reads count at " + line("increment")
                        + ", before thread \"worker-.\" writes count");
    }

    @Test
    void race_on_a_plain_field_is_named_although_the_field_is_not_a_switch_point() {
        assertThat(SAMPLES.report("initialization_after_start", "failures=1"))
                .startsWith("Race on isReady in app: thread \"worker\" reads isReady at " + line("early read")
                        + ", before thread \"main\" writes isReady at " + line("late write")
                        + ".\nAssertion failed at ");
    }

    @Test
    void same_field_of_another_object_is_not_part_of_the_race() {
        assertThat(firstLine("same_field_of_another_object"))
                .startsWith("Race on balance")
                .contains(line("first deposit"), line("second deposit"));
    }

    @Test
    void two_reads_of_a_flag_are_not_a_race() {
        assertThat(firstLine("registration_after_the_check"))
                .contains("calls open.clear at " + line("close all"), "calls open.add at " + line("register"));
    }

    @Test
    void call_of_a_map_is_named_instead_of_the_hash_code_that_it_computes_first() {
        assertThat(firstLine("removal_of_a_key_with_its_own_hash_code"))
                .contains("calls running.isEmpty", "calls running.remove at " + line("remove"));
    }

    @Test
    void conflict_that_the_failure_does_not_need_is_not_named() {
        assertThat(firstLine("exact_duration")).startsWith("The failure needs a delay in app before");
    }

    @Test
    void further_runs_find_a_race_inside_the_jdk_and_its_plan_replays() {
        String report = SAMPLES.report("shared_format", "failures=1");

        assertThat(report)
                .startsWith("Race on format")
                .contains("continues inside format.format at " + line("format"), "of the search for races");
        assertThat(SAMPLES.report("shared_format", "plan=" + Launches.find("-Dsim.plan=(\\S+)", report)))
                .contains(Launches.find("(hash \\w+)", report));
    }

    @Test
    void wait_without_a_loop_fails_after_a_spurious_wake_up() {
        assertThat(SAMPLES.report("wait_without_a_loop", "failures=1"))
                .contains("Spurious wake-up on app", line("wait") + " returned");
    }

    @ParameterizedTest
    @CsvSource({
        "check_then_act_on_a_synchronized_list, calls names.add, add once",
        "one_reader_among_many_writers, writes count, second write",
        "array_increment, writes an array element, array",
        "unsynchronized_set, continues inside ids.add, set",
    })
    void report_names_the_step_that_was_delayed(String test, String step, String mark) {
        assertThat(SAMPLES.report(test, "failures=1"))
                .contains("Likely cause:\n  Race", step + " at " + line(mark) + ".");
    }

    @ParameterizedTest
    @CsvSource({"await_without_a_loop, await", "park_without_a_loop, park"})
    void conditions_and_parks_also_wake_up_spuriously(String test, String mark) {
        assertThat(SAMPLES.report(test, "failures=1")).contains("Spurious wake-up on app", line(mark) + " returned");
    }

    @Test
    void deadlock_shows_the_switch_that_led_to_it() {
        String report = SAMPLES.report("locks_in_opposite_order", "failures=1");

        assertThat(report).contains("took that lock at", "reverses the two accesses");
        assertThat(report.substring(report.indexOf("Likely cause"))).contains("locks outer", line("inner lock"));
    }
}
