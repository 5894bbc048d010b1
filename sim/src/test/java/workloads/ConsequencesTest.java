package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.References;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** One bug must give one finding, even in a strict run that continues past its findings. */
@Tag("live")
class ConsequencesTest {
    private static final Runs RUNS = new Runs(ConsequencesTest.class);
    private static final long IDLE_SEED = 5;

    private static List<String> findings(String method) {
        return Runs.findings(RUNS.whole(method, IDLE_SEED));
    }

    /** Runs a client that calls the given code in every operation after its first failure. */
    private static void afterOutage(Sim sim, Task broken) {

        sim.server("server", Echo.class);
        AtomicBoolean hasFailed = new AtomicBoolean();
        sim.workload("app", id -> {
                    if (hasFailed.getAndSet(true)) {
                        broken.run();
                    }
                    Echo.once(id, 500);
                    hasFailed.set(false);
                })
                .threads(1)
                .within(Duration.ofSeconds(2));
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(6)));
    }

    static void keepsItsError(Sim sim) {
        afterOutage(sim, () -> {
            throw new IOException("stored error");
        });
    }

    @Test
    void client_that_stops_sending_only_fails_to_recover() {
        assertThat(findings("keepsItsError"))
                .singleElement()
                .asString()
                .startsWith("RECOVERY")
                .containsPattern("neither sent a request nor tried to connect for 40\\d s");
    }

    static void keepsNull(Sim sim) {
        afterOutage(sim, () -> {
            throw new NullPointerException("connection");
        });
    }

    @Test
    void permanent_programming_error_is_not_also_a_missed_recovery() {
        assertThat(findings("keepsNull")).singleElement().asString().startsWith("PROGRAMMING_ERROR");
    }

    /** The accepted file only selects the observation at which a run stops. */
    @Test
    void ignored_observations_do_not_change_the_events_before_the_stop() {
        for (String method : List.of("keepsNull", "endsLate", "failsAssertions")) {
            List<String> whole = events(method, Integer.MAX_VALUE);
            for (int passed = 0; passed < 2; passed++) {
                List<String> truncated = events(method, passed);
                assertThat(truncated).hasSizeGreaterThan(10).isEqualTo(whole.subList(0, truncated.size()));
            }
            assertThat(events(method, 0)).hasSizeLessThan(whole.size());
        }
    }

    /** Returns the hash of the trace after each event of a run that continues past the given number of observations. */
    private static List<String> events(String method, int passed) {
        List<String> hashes = new ArrayList<>();
        Simulation watched = sim -> {
            sim.afterEveryEvent(() -> hashes.add(sim.world().trace().hashText()));
            RUNS.simulation(method).run(sim);
        };
        Simulator.play(
                watched,
                RunSpec.ofSeed(IDLE_SEED),
                Budget.USUAL,
                new Trace(),
                new References(),
                (run, seen) -> Simulator.of(run).alarms().observations().indexOf(seen) >= passed);
        return hashes;
    }

    static void failsAssertions(Sim sim) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        afterOutage(sim, () -> fail(isFirst.getAndSet(false) ? "first problem" : "second problem"));
    }

    static void hangs(Sim sim) {
        afterOutage(sim, () -> new CountDownLatch(1).await());
    }

    static void endsLate(Sim sim) {
        afterOutage(sim, () -> Thread.sleep(4_000));
    }

    @Test
    void one_long_wait_is_one_finding() {
        assertThat(findings("hangs")).singleElement().asString().startsWith("TIME_LIMIT");
        assertThat(findings("endsLate")).singleElement().asString().startsWith("TIME_LIMIT");
    }

    static void failsOnceMuchLater(Sim sim) {

        sim.server("server", Echo.class);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(6)));
        sim.runFor(Duration.ofMinutes(10));
        sim.workload("app", id -> {
            if (id.equals("app-3")) {
                throw new IOException("planted");
            }
        });
        sim.run();
    }

    @Test
    void late_failure_of_a_load_that_recovers_is_a_finding() {
        assertThat(RUNS.failure("failsOnceMuchLater")).contains("planted", "the last one had ended minutes earlier");
    }
}
