package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** A workload either detects the lasting effect of an error, or names the setting that would. */
@Tag("live")
class LastingEffectsTest {
    private static final Runs RUNS = new Runs(LastingEffectsTest.class);

    /** Injects a fault that can explain the failures of the operations. */
    private static void restartServer(Sim sim) {
        Machine server = sim.server("server", Echo.class);
        sim.run();
        server.kill();
        server.start();
    }

    private static String result(String method) {
        Sim run = RUNS.seed(method, 1);
        return Runs.describe(run)
                + run.warnings()
                + Simulator.of(run).alarms().remarks.gaps();
    }

    private static Workload.Operation failingAt(IntPredicate fails) {
        AtomicInteger calls = new AtomicInteger();
        return id -> {
            if (fails.test(calls.incrementAndGet())) {
                throw new IOException("broken");
            }
        };
    }

    private static Workload pool(Sim sim, IntPredicate fails) {
        restartServer(sim);
        return sim.workload("app", failingAt(fails)).threads(1);
    }

    private static Workload store(Sim sim) {
        restartServer(sim);
        return sim.embeddedWorkload("app", () -> {
                    AtomicBoolean isBroken = new AtomicBoolean();
                    return id -> {
                        assertThat(isBroken.getAndSet(id.equals("app-2")))
                                .as("used after an error")
                                .isFalse();
                        if (isBroken.get()) {
                            throw new IOException("broken");
                        }
                    };
                })
                .threads(1);
    }

    static void brokenSlot(Sim sim) {
        pool(sim, call -> call % 64 == 2);
        sim.run();
    }

    static void confirmedBrokenSlot(Sim sim) {
        // The reference run takes its measurement before the first failure.
        pool(sim, call -> call > 64 && call % 64 == 2).confirmingRecovery(70);
        sim.run();
    }

    static void staleSlot(Sim sim) {
        pool(sim, call -> call == 66).confirmingRecovery(70);
        sim.run();
    }

    static void reopened(Sim sim) {
        store(sim);
        sim.run();
    }

    static void keptOpen(Sim sim) {
        store(sim).withoutReopening();
        sim.run();
    }

    @Test
    void confirmation_distinguishes_a_broken_slot_from_a_stale_one() {
        assertThat(result("brokenSlot")).startsWith("passed").contains("Workload.confirmingRecovery");
        assertThat(result("confirmedBrokenSlot")).contains("has not fully recovered");
        assertThat(result("staleSlot")).isEqualTo("passed[][]");
    }

    @Test
    void store_is_used_after_an_error_only_on_request() {
        assertThat(result("reopened")).startsWith("passed").contains("Workload.withoutReopening");
        assertThat(result("keptOpen")).contains("used after an error");
    }
}
