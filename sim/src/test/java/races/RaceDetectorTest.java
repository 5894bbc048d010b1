package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.Concurrently;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import services.Runs;

class RaceDetectorTest {
    private static final Runs RUNS = new Runs(RaceDetectorTest.class);

    private static List<String> programs() {
        return Stream.of(Orderings.class.getDeclaredMethods())
                .map(Method::getName)
                .filter(name -> !name.contains("$"))
                .sorted()
                .toList();
    }

    static Stream<String> orderedPrograms() {
        return programs().stream().filter(name -> name.startsWith("ordered"));
    }

    /** The seed selects the program. */
    void program(Sim sim) {
        String name = programs().get((int) sim.seed());
        sim.client("app", () -> Orderings.class.getDeclaredMethod(name).invoke(new Orderings()));
        sim.run();
    }

    private static Sim run(String program, Map<String, String> knobs) {
        Sim sim = RUNS.plan(
                "program", new Plan("sim", programs().indexOf(program), new TreeMap<>(knobs), List.of(), List.of()));
        assertThat(sim.violation()).isNull();
        return sim;
    }

    private static Stream<String> racesOf(Sim sim) {
        return Simulator.of(sim).races().races().stream()
                .map(each -> each.race().subject());
    }

    @ParameterizedTest
    @MethodSource("orderedPrograms")
    void ordered_accesses_do_not_race(String program) {
        assertThat(racesOf(run(program, Map.of(Knob.RACE_DETECTOR.label, "true"))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "field, Orderings.value",
        "staticField, Orderings.total",
        "element, Orderings.cells (array)",
        "unlockedGet, Orderings.map (HashMap)",
        "lruCache, Orderings.cache (LinkedHashMap)",
        "digest, MessageDigest in Orderings",
        "publication, Orderings.published",
        "busyWait, Orderings.value"
    })
    void race_is_reported_once_and_only_for_a_plan_with_the_knob(String program, String subject) {
        Sim checked = run(program, Map.of(Knob.RACE_DETECTOR.label, "true"));
        Sim plain = run(program, Map.of());

        assertThat(racesOf(checked)).containsExactly(subject);

        assertThat(racesOf(plain)).isEmpty();
        assertThat(checked.world().trace().hash())
                .isEqualTo(plain.world().trace().hash());
    }

    @Test
    @Tag("live")
    void detector_neither_hashes_nor_retains_objects() {
        assertThat(Simulator.of(run("observeObjects", Map.of(Knob.RACE_DETECTOR.label, "true")))
                        .logs()
                        .get("app"))
                .contains("true")
                .isEqualTo(Simulator.of(run("observeObjects", Map.of())).logs().get("app"));
    }

    void movedObject(Sim sim) {
        sim.failOn(GenericCheck.DATA_RACE);
        sim.client("app", () -> {
            Orderings shared = new Orderings();
            Concurrently.run(
                    () -> {
                        Thread.sleep(100);
                        shared.value++;
                    },
                    () -> {
                        Thread.sleep(500);
                        SimThread.simulate(() -> System.gc());
                        shared.value++;
                    });
        });
        sim.run();
    }

    @Test
    @Tag("live")
    void race_is_found_after_the_real_collector_has_moved_its_object() {
        assertThat(RUNS.failure("movedObject")).startsWith("Data race: Orderings.value");
    }

    void relayedByTest(Sim sim) {
        sim.failOn(GenericCheck.DATA_RACE);
        AtomicBoolean isWritten = new AtomicBoolean();
        AtomicBoolean mayRead = new AtomicBoolean();
        Orderings shared = new Orderings();
        Simulator.of(sim)
                .machine("app")
                .run(() -> Concurrently.run(
                        () -> {
                            shared.value++;
                            isWritten.set(true);
                        },
                        () -> {
                            while (!mayRead.get()) {
                                Thread.sleep(100);
                            }
                            shared.value++;
                        }));
        sim.await("the write", Duration.ofSeconds(5), isWritten::get);
        mayRead.set(true);
        sim.await("the read", Duration.ofSeconds(5), () -> shared.value == 2);
    }

    @Test
    void test_method_orders_the_threads_that_it_signals() {
        assertThat(RUNS.failure("relayedByTest")).isEqualTo("passed");
    }
}
