package school;

import static org.assertj.core.api.Assertions.assertThat;
import static school.RequestsModeTest.console;
import static school.RequestsModeTest.find;
import static school.RequestsModeTest.optionsOf;
import static school.RequestsModeTest.run;
import static school.RequestsModeTest.summary;

import dev.ariadne.sim.engine.settings.BuildTool;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests are raced in the first run of their tests. */
@Tag("live")
@Tag("rotated")
class FirstRunTest {
    @AfterEach
    void clearProperties() {
        System.clearProperty("school.locks");
    }

    @Test
    void finding_of_the_first_run_is_printed_before_the_summary_and_replays_with_its_hash() {
        String report = run(Examples.Dependent.class).get(0);

        assertThat(console())
                .containsSubsequence("Wrong data", "Conflict on course", "Ariadne simulated", "Wrong data");
        assertThat(BuildTool.top().resolve(find("-Dsim.plan=([^\\s']+)", report)))
                .as("the decisions of the first run")
                .content()
                .contains("saved.scope OWN+PARTNERS,OWN");
        assertThat(run(Examples.Dependent.class, optionsOf("Replay", report)))
                .isNotEmpty()
                .allMatch(replayed -> replayed.contains(find("(Finding .* hash \\w+)", report)));
    }

    @Test
    void endpoint_gets_a_new_process_after_a_fault_has_ended_a_worker() throws IOException {
        run(Examples.Mail.class);

        assertThat(summary())
                .contains(
                        "Wrong data: a lost response to a commit of POST /letters leaves wrong values in fee.",
                        "Wrong data: a lost response to a commit of POST /parcels leaves wrong values in course.")
                .doesNotContain("differ between equal serial runs")
                .as("each endpoint has had a live worker until its own fault")
                .contains("POST /letters, POST /parcels: After a failed commit, its background work no longer runs");
    }

    @Test
    void test_that_fails_on_a_machine_supplies_its_requests_and_gets_its_verdict_from_a_plain_jvm() throws IOException {
        assertThat(run(Examples.WithClock.class)).singleElement().asString().startsWith("Wrong data");
        assertThat(summary())
                .startsWith("Ariadne simulated 0 of 1 test")
                .contains("Ariadne checked 1 of", "WithClock.adds: Passed only on a plain JVM");
    }

    @Test
    void test_that_replays_have_disturbed_runs_again_and_supplies_its_later_requests() throws IOException {
        System.setProperty("school.locks", "true");

        assertThat(run(Examples.Disturbed.class)).isEmpty();

        assertThat(summary())
                .startsWith("Ariadne simulated 3 of 3 tests: 3 passed")
                .contains("POST /payment (1 of 1 call");
    }
}
