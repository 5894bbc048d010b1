package programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledIf;

/** Deadlocks whose findings version 0.7.0 has accepted in {@code released/deadlocks.txt}. An edit of a statement can change those IDs. */
@EnabledIf("searching.Launches#isLaunched")
class Hangs {
    private static void joinInClient(Sim sim, String kind) {
        sim.client("app", client -> new Cycles().start(kind).join());
        sim.run();
    }

    @SimTest(seeds = 1)
    void upgrade(Sim sim) {
        joinInClient(sim, "upgrade");
    }

    @SimTest(seeds = 1)
    void condition(Sim sim) {
        joinInClient(sim, "condition");
    }

    @SimTest(seeds = 1)
    void join(Sim sim) {
        joinInClient(sim, "join");
    }

    @SimTest(seeds = 1)
    void future(Sim sim) {
        joinInClient(sim, "future");
    }

    @SimTest(seeds = 1)
    void initializers(Sim sim) {
        joinInClient(sim, "initializers");
    }

    @SimTest(seeds = 1)
    void interruptible(Sim sim) {
        joinInClient(sim, "interruptible");
    }

    @SimTest(seeds = 1)
    void blockedServer(Sim sim) {
        sim.server("app", () -> new Cycles().start("join").join());
        sim.runFor(Duration.ofSeconds(10));
    }

    @SimTest(seeds = 1)
    void timeout(Sim sim) {
        sim.client("app", client -> {
            Thread last = new Cycles().start("read lock");
            CompletableFuture.runAsync(() -> Uninterruptibles.joinUninterruptibly(last))
                    .get(5, TimeUnit.SECONDS);
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void await(Sim sim) {
        Machine app = sim.server("app", Cycles.class, "read lock");
        sim.await("the monitor is free", Duration.ofSeconds(5), () -> app.log().contains("entered"));
    }

    @SimTest(seeds = 1)
    void assertionAfterTimeout(Sim sim) {
        sim.client("app", client -> {
            Thread last = new Cycles().start("read lock");
            last.join(5_000);
            assertFalse(last.isAlive());
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void locks(Sim sim) {
        joinInClient(sim, "write lock");
    }

    @SimTest(seeds = 1)
    void assertionDuringCycle(Sim sim) {
        sim.server("app", Cycles.class, "interruptible");
        sim.runFor(Duration.ofSeconds(5));
        assertEquals(1, sim.seed() + 1);
    }

    @SimTest(seeds = 1)
    void unrelatedAssertion(Sim sim) {
        sim.server("app", Cycles.class, "read lock");
        sim.runFor(Duration.ofSeconds(5));
        assertEquals(1, sim.seed() + 1);
    }
}
