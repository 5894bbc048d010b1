package races;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import planted.SourceLines;
import searching.Launches;

/** Checks the schedules that a small test with threads gets by default. */
@Tag("live")
@Tag("rotated")
class SmallTestSearchTest {
    private static final Launches SAMPLES = new Launches(SmallTests.class);

    private static String outputOfPassing(String test, String... options) {
        return outputOfPassing(SAMPLES, test, options);
    }

    static String outputOfPassing(Launches samples, String test, String... options) {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(samples.results(test, options))
                    .singleElement()
                    .asString()
                    .startsWith("SUCCESSFUL");
        } finally {
            System.setOut(console);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "increment, increment, Race on count",
        "asynchronousIncrements, increment, Race on count",
        "waitWithoutLoop, wait, Spurious wake-up",
        "referenceToList, list, Race on List",
        "referencesToConcurrentMap, map, Race on map",
        "viewOfMap, view, Race on keys"
    })
    void report_begins_with_the_faulty_line(String test, String mark, String cause) {
        assertThat(SAMPLES.report(test).lines().findFirst().orElseThrow())
                .startsWith(cause)
                .contains(SourceLines.of(SmallTests.class, mark));
    }

    @ParameterizedTest
    @CsvSource({"threeSwitches", "threeSwitchesInClient"})
    void bug_that_needs_three_exact_switches_is_found(String test) {
        assertThat(SAMPLES.report(test)).contains("Race on ", "confirmed: ");
    }

    @ParameterizedTest
    @CsvSource({"philosophers, second fork", "escapeFromConstructor, escape"})
    void hold_of_a_group_or_inside_a_constructor_finds_the_bug(String test, String mark) {
        assertThat(SAMPLES.report(test)).contains(SourceLines.of(SmallTests.class, mark));
    }

    @ParameterizedTest
    @CsvSource({"philosophers, second fork", "synchronizedMethods, synchronized method"})
    void deadlock_names_each_thread_with_its_line(String test, String mark) {
        assertThat(SAMPLES.report(test)).containsPattern("Deadlock .*\n.*" + SourceLines.of(SmallTests.class, mark));
    }

    @Test
    void plan_of_a_failure_replays_with_its_hash() {
        String report = SAMPLES.report("increment");
        String plan = System.getProperty("ariadne.top") + "/" + Launches.find("-Dsim.plan=(\\S+)", report);

        assertThat(SAMPLES.report("increment", "plan=" + plan, "dataRaces=false"))
                .contains(Launches.find("(hash \\w+)", report));
    }

    @Test
    void pass_says_how_many_schedules_ran() {
        assertThat(outputOfPassing("lockedIncrement")).containsPattern("lockedIncrement: \\d\\d schedules passed");
    }

    @Test
    void further_schedules_respect_a_short_sleep() {
        assertThat(outputOfPassing("sleepOfOneMillisecond")).contains("schedules passed");
    }

    @Test
    void test_without_threads_or_without_the_search_runs_once() {
        assertThat(outputOfPassing("singleThread")).isEmpty();
        assertThat(outputOfPassing("increment", "dataRaces=false")).isEmpty();
    }

    @Test
    void test_that_is_too_large_names_the_gap() {
        assertThat(outputOfPassing("large")).contains("1 schedule passed", "Not checked:", "too large");
    }
}
