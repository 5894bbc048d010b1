package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Policy;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** One bug must give one finding, even in a strict run that continues past its known findings. */
@Tag("live")
class ConsequencesTest {
    private static final Runs RUNS = new Runs(ConsequencesTest.class);
    private static final long IDLE_SEED = 5;

    /** Repeats a run, each time with the findings so far as known ones, until it has no new finding. */
    private static List<String> findings(String method) {
        List<String> findings = new ArrayList<>();
        Plan plan = RunSpec.ofSeed(IDLE_SEED).asPlan();
        while (true) {
            Sim run = RUNS.plan(method, plan);
            Optional<String> knob = Simulator.of(run).alarms().verdict().newFinding(false);
            if (knob.isEmpty()) {
                findings.addAll(run.warnings());
                return findings;
            }
            findings.add(Runs.describe(run));
            plan = plan.withKnob(knob.get(), "true");
        }
    }

    /** Runs a client that calls the given code in every operation after its first failure. */
    private static void afterOutage(Sim sim, Task broken) {
        Simulator.of(sim).alarms().enter(Policy.Mode.STRICT);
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
                .startsWith("No recovery")
                .containsPattern("neither sent a request nor tried to connect for 40\\d s");
    }

    static void keepsNull(Sim sim) {
        afterOutage(sim, () -> {
            throw new NullPointerException("connection");
        });
    }

    @Test
    void permanent_programming_error_is_not_also_a_missed_recovery() {
        assertThat(findings("keepsNull")).singleElement().asString().startsWith("Programming error");
    }

    static void hangs(Sim sim) {
        afterOutage(sim, () -> new CountDownLatch(1).await());
    }

    static void endsLate(Sim sim) {
        afterOutage(sim, () -> Thread.sleep(4_000));
    }

    @Test
    void one_long_wait_is_one_finding() {
        assertThat(findings("hangs")).singleElement().asString().startsWith("Time limit exceeded");
        assertThat(findings("endsLate")).singleElement().asString().startsWith("Time limit exceeded");
    }

    static void failsOnceMuchLater(Sim sim) {
        Simulator.of(sim).alarms().enter(Policy.Mode.STRICT);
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

    static void losesConnections(Sim sim) {
        Simulator.of(sim).alarms().enter(Policy.Mode.STRICT);
        sim.server("server", Echo.class);
        sim.workload("app", id -> Echo.once(id, 500)).threads(1);
        sim.run(Faults.of(FaultKind.BLACK_HOLE).during(Duration.ofSeconds(6)));
    }

    @Test
    void stuck_thread_of_a_stub_is_named_as_such() {
        assertThat(Runs.describe(RUNS.seed("losesConnections", IDLE_SEED)))
                .startsWith("Stuck thread: server")
                .contains("only a stub");
    }
}
