package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.engine.cause.RestartedState;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** Checks which variable {@link RestartedState} names, and how many runs that takes. */
class RestartedStateTest {
    private final List<Sim> reruns = new ArrayList<>();

    private Optional<Section> find(Class<?> bugs, String method, long seed) {
        Runs runs = new Runs(bugs);
        Chronicle failing = new Chronicle();
        Sim original = runs.seed(method, seed, new Trace(failing));
        assertThat(original.violation()).isNotNull();
        Optional<Section> section =
                RestartedState.find(failing, TracedRun.reruns(runs.owner(), method, seed, reruns::add));
        assertThat(reruns.stream().limit(1))
                .as("the run that only observes")
                .allSatisfy(survey -> assertThat(Plays.hash(survey)).isEqualTo(Plays.hash(original)));
        return section;
    }

    private Optional<Section> find(String method) {
        return find(LostStateBugs.class, method, 1);
    }

    private static String line(String mark) {
        return SourceLines.of(LostStateBugs.class, mark);
    }

    @Test
    @Tag("live")
    void atomic_in_a_static_field_is_named_although_each_request_changes_its_own_object() {
        Runs runs = new Runs(UnpatternedBugs.class);
        long seed = 1;
        while (runs.seed("counter_in_memory", seed).violation() == null) {
            assertThat(++seed).isLessThan(100);
        }

        Section section = find(UnpatternedBugs.class, "counter_in_memory", seed).orElseThrow();

        assertThat(section.heading()).isEqualTo("The run passes if Ariadne keeps NEXT across the restart of ids:");
        assertThat(section.lines().get(0)).contains(SourceLines.of(UnpatternedBugs.class, "counter"));
        assertThat(reruns).hasSize(2);
    }

    @Test
    void field_of_a_long_lived_object_is_named_with_its_last_change_and_first_use() {
        List<String> details = find("field_of_a_component").orElseThrow().lines();

        assertThat(details.stream().map(detail -> detail.replaceFirst("^at [\\d.]+ s, ", "")))
                .containsExactly(
                        line("login") + " last changed user, to \"ada\"",
                        line("user") + " first used user after the restart, and found null",
                        "Either user must be durable, or the code that runs after its loss has a bug.");
    }

    @Test
    void collection_in_a_local_variable_is_named_instead_of_a_harmless_counter() {
        assertThat(find("set_in_a_local_variable").orElseThrow().lines().get(0))
                .contains(line("seen") + " last changed seen");
    }

    @Test
    void lost_counter_is_not_named_if_the_run_fails_with_its_value_too() {
        assertThat(find("harmless_counter")).isEmpty();
        assertThat(reruns).hasSize(2);
    }

    @Test
    void variable_that_the_startup_reads_from_a_file_is_not_tried() {
        assertThat(find("stale_value_is_restored")).isEmpty();
        assertThat(reruns).hasSize(1);
    }

    @Test
    void variable_is_not_blamed_if_the_crash_has_emptied_its_file() {
        assertThat(find("file_rewritten_in_place")).isEmpty();
    }

    @Test
    void variable_is_not_blamed_if_the_crash_came_between_two_writes_of_its_file() {
        assertThat(find("file_rewritten_in_two_writes")).isEmpty();
    }

    @Test
    void collection_of_one_request_is_not_tried() {
        assertThat(find("list_of_one_request")).isEmpty();
        assertThat(reruns).hasSize(1);
    }

    @Test
    void failure_without_a_restart_costs_no_run() {
        assertThat(find("no_restart")).isEmpty();
        assertThat(reruns).isEmpty();
    }
}
