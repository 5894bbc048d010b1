package existing;

import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Checks that tests share a process as they do on a JVM, and that a search varies and names their order and their conditions. */
@Tag("live")
@Tag("rotated")
class VariationsTest {
    private static final String FIXED = " sim.zone=UTC sim.locale=en-US sim.date=2026-06-15T12:00:00Z";

    @Test
    void class_keeps_its_order_and_its_static_state() {
        assertThat(run(Dependent.Steps.class, "sim.all=true sim.seeds=3").values())
                .containsOnly("SUCCESSFUL");
    }

    @Test
    void test_that_needs_an_earlier_class_passes_as_in_the_build() {
        assertThat(run(List.of(Dependent.Polluter.class, Dependent.NeedsPolluter.class), "sim.all=true sim.seeds=2")
                        .values())
                .containsOnly("SUCCESSFUL");
    }

    @Test
    void classes_share_no_process_if_the_build_gives_each_its_own_jvm() {
        assertThat(run(
                                List.of(Dependent.Polluter.class, Dependent.Victim.class),
                                "sim.all=true sim.processPerClass=true")
                        .values())
                .containsOnly("SUCCESSFUL");
    }

    @Test
    void search_names_the_polluting_test_and_its_line_replays() {
        Map<String, String> results = run(
                List.of(Dependent.Victim.class, Dependent.Polluter.class, Dependent.Steps.class),
                "sim.all=reproduce" + FIXED);

        String report = Objects.requireNonNull(results.remove("expects_the_default_unit()"));
        assertThat(report)
                .startsWith("FAILED The test fails after Dependent$Polluter.changes_the_unit, and passes alone.");
        assertThat(replay(Dependent.Victim.class, report)).contains(find("(hash \\w+)", report));
        assertThat(results.values()).containsOnly("SUCCESSFUL");
    }

    @Test
    void search_names_the_test_that_another_one_needs() {
        assertThat(run(List.of(Dependent.Polluter.class, Dependent.NeedsPolluter.class), "sim.all=hunt" + FIXED)
                        .get("expects_feet()"))
                .startsWith("FAILED The test fails alone, and passes after Dependent$Polluter.changes_the_unit.");
    }

    @Test
    void methods_without_a_declared_order_are_tried_in_both_orders() {
        assertThat(run(Dependent.Unordered.class, "sim.all=hunt" + FIXED).get("first_user()"))
                .startsWith("FAILED The test fails after Dependent$Unordered.second_user");
    }

    @Test
    void search_names_the_zone_the_locale_the_date_or_the_random_numbers() {
        Map<String, String> results = run(Dependent.Surroundings.class, "sim.all=hunt" + FIXED);

        assertThat(results.get("assumes_that_the_epoch_is_in_1970()"))
                .startsWith("FAILED The test fails in the time zone America/Chicago, and passes in the time zone UTC.");
        assertThat(results.get("assumes_a_dotted_i()"))
                .startsWith("FAILED The test fails with the locale tr-TR, and passes with the locale en-US.");
        assertThat(results.get("assumes_that_a_die_shows_no_six()"))
                .contains("depends on random numbers", "-Dsim.zone=UTC -Dsim.locale=en-US");
        String ofDate = Objects.requireNonNull(results.get("assumes_that_every_year_has_this_day()"));
        assertThat(ofDate).startsWith("FAILED The test fails if it begins at 2028-02-29T23:59:59.500Z");
        assertThat(replay(Dependent.Surroundings.class, ofDate)).contains(find("(hash \\w+)", ofDate));
    }

    @Test
    void reproduce_reports_each_cause() throws IOException {
        assertThat(only(run(Dependent.TwoCauses.class, "sim.all=reproduce" + FIXED)))
                .startsWith("FAILED The test fails in the time zone America/Chicago")
                .containsSubsequence(
                        "Another cause: The test fails with the locale tr-TR", "Its replay: ", "-Dsim.locale=tr-TR");
        assertThat(SuiteRuns.summary())
                .contains("Findings: 1.", "\n  Another cause: The test fails with the locale tr-TR");
    }

    @Test
    void midnight_falls_between_two_readings_of_the_clock() {
        String report = only(run(Dependent.Midnight.class, "sim.all=reproduce" + FIXED));

        assertThat(report)
                .startsWith("FAILED The test fails if it begins at 2027-12-31T23:59:58.7")
                .contains("between two of its readings of the clock");
        assertThat(replay(Dependent.Midnight.class, report)).contains(find("(hash \\w+)", report));
    }

    @ParameterizedTest
    @CsvSource({
        "sim.zone=Asia/Tokyo sim.locale=de-DE sim.date=2031-05-04, Asia/Tokyo de_DE 2031-05-04",
        "sim.seed=1, UTC en_US 2026-01-01"
    })
    void options_set_the_conditions_and_a_replay_without_them_has_those_of_every_machine(
            String options, String expected) {
        System.setProperty("existing.expected", expected);
        try {
            assertThat(only(run(Dependent.Observer.class, "sim.all=true " + options)))
                    .isEqualTo("SUCCESSFUL");
        } finally {
            System.clearProperty("existing.expected");
        }
    }

    @Test
    void failure_with_a_given_locale_is_not_excused_by_the_plain_jvm() {
        PostDiscoveryFilter filter =
                test -> FilterResult.includedIf(test.getDisplayName().contains("dotted"));
        assertThat(only(run(Dependent.Surroundings.class, "sim.all=true sim.locale=tr-TR", filter)))
                .startsWith("FAILED The test fails with the locale tr-TR");
    }

    @Test
    void invalid_conditions_and_orders_are_rejected() {
        assertThat(List.of(
                        "sim.zone=Mars/Olympus",
                        "sim.locale=!",
                        "sim.date=tomorrow",
                        "sim.date=9999-01-01",
                        "sim.order=absent.txt"))
                .allSatisfy(option -> assertThat(only(run(Dependent.Observer.class, "sim.all=true " + option)))
                        .startsWith("FAILED -D" + option.replaceFirst("=.*", "")));
    }

    @Test
    void order_with_a_missing_class_is_rejected_without_a_logged_stack_trace(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("order.txt"), "[engine:junit-jupiter]/[class:no.Such]/[method:test()]\n");
        List<LogRecord> logged = new ArrayList<>();
        Logger logger = Logger.getLogger("org.junit.platform.launcher.core.DiscoveryIssueNotifier");
        logger.setFilter(logged::add);
        try {
            assertThat(List.of("no.Such#test", file.toString()))
                    .allSatisfy(
                            order -> assertThat(only(run(Dependent.Observer.class, "sim.all=true sim.order=" + order)))
                                    .containsSubsequence("FAILED -Dsim.order: ", "no.Such"));
        } finally {
            logger.setFilter(null);
        }
        assertThat(logged).isEmpty();
    }
}
