package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** Checks that some seed finds each planted bug, that its replay is identical, and that the corrected program passes. */
@Tag("live")
@Tag("rotated")
class PlantedBugsTest {
    private static final Launches BUGS = new Launches(PlantedBugs.class);
    private static final List<String> THREADS_OF_JDK = List.of("process reaper", "Attach Listener");

    @ParameterizedTest
    @CsvSource({
        "monitors_in_opposite_order, monitors_in_order, waits for the Transfers$Account monitor held by back",
        "locks_in_opposite_order, locks_in_order, waits for the ReentrantLock held by back",
        "wait_in_an_if, wait_in_a_while_and_notify_all, java.lang.IllegalStateException: ",
        "notify_of_the_wrong_one, wait_in_a_while_and_notify_all, all threads are blocked",
        "look_and_put, put_if_absent, two passengers on one seat",
        "look_at_a_field_and_write_it, put_if_absent, two passengers on one seat",
        "order_of_identity_hashes, order_of_a_linked_map, in order"
    })
    void some_seed_finds_the_bug_and_its_replay_is_identical(String wrong, String right, String told) {
        List<String> found = BUGS.failures(wrong, "vary=false"); // a seed alone does not replay a varied run
        assertThat(found).isNotEmpty();
        String first = found.get(0);
        assertThat(first).contains(told);
        String seed = Launches.find("\\(seed (\\d+), at", first);
        List<String> again = BUGS.failures(wrong, "seed=" + seed, "shrink=true");
        assertThat(again)
                .singleElement()
                .asString()
                .isEqualTo(first.replaceFirst("\nSeeds: .*", "").replaceFirst("(?s)\nFindings:.*", ""));
        assertThat(first).containsPattern("hash [0-9a-f]{16}\n").doesNotContain("not deterministic");
        assertThat(BUGS.failures(right)).isEmpty();
    }

    @Test
    void race_on_a_field_is_found_only_with_switches_at_fields() {
        String test = "look_at_a_field_and_write_it_with_default_settings";

        assertThat(BUGS.failures(test)).singleElement().asString().contains("two passengers on one seat");
        assertThat(BUGS.failures(test, "dataRaces=false")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "queues | one: all threads are blocked, and nothing can wake them: main (1) at programs.Standstill."
                        + "waitForEachOther(Standstill.java:",
                "initialisers_in_a_circle | waits for the Standstill$First initialization lock held by main (1)",
                "loop | one, thread main (1) never yields, at programs.Standstill.turn(Standstill.java:",
                "exception_with_a_cause | one, thread main (1): java.lang.IllegalStateException: how?, caused by"
                        + " java.lang.IllegalArgumentException: no way"
            })
    void stall_is_explained_and_leaves_no_thread_behind(String method, String told) {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        assertThat(BUGS.failures(method).get(0)).contains(told);
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.isAlive() && !THREADS_OF_JDK.contains(thread.getName()))
                .isSubsetOf(before);
    }

    @Test
    void ignored_deadlock_is_counted_once() {
        Set<Long> counts = new TreeSet<>();
        for (long seed = 1; seed <= 20; seed++) {
            Sim ended = Plays.pass(seed, sim -> {
                sim.ignoreViolation("Deadlock");
                sim.server("one", Transfers.class, "monitors");
                sim.runFor(Duration.ofSeconds(1));
            });
            counts.add(Simulator.of(ended).checks().passedOver().get("Deadlock"));
        }
        assertThat(counts).contains(1L).isSubsetOf(0L, 1L);
    }
}
