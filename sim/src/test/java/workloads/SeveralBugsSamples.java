package workloads;

import static dev.ariadne.sim.nemesis.FaultKind.BLACK_HOLE;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.LATE_DELIVERY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Programs in which a frequent bug precedes a rarer one, or whose bug needs an unusual fault. {@link SeveralBugsTest} launches them. */
@EnabledIf(Launches.IS_LAUNCHED)
class SeveralBugsSamples {
    /** The first operation of every run has a programming error, and the client never replaces a lost connection. */
    @SimTest(seeds = 8)
    void early_error_and_no_recovery(Sim sim) {
        sim.server("server", Echo.class);
        sim.workload("app", () -> {
                    Echo echo = new Echo(500);
                    return id -> echo.call(id.equals("app-1") ? id.substring(99) : id);
                })
                .threads(1);
        sim.run(Faults.of(BLACK_HOLE).during(ofSeconds(4)));
    }

    /** The client stops sending after its first failure, so a probe would find no connection in use. */
    @SimTest(seeds = 8)
    void stays_offline(Sim sim) {
        AtomicBoolean isOffline = new AtomicBoolean();
        sim.server("server", Echo.class);
        sim.workload("app", id -> {
                    if (isOffline.get()) {
                        throw new IOException("offline");
                    }
                    try {
                        Echo.once(id, 500);
                    } catch (IOException e) {
                        isOffline.set(true);
                    }
                })
                .threads(1)
                .probeCapacity();
        sim.run(Faults.of(KILL).during(ofSeconds(4)));
    }

    /** A thread that runs only code of Guava dies in every run, before the test's own check can fail. */
    @SimTest(seeds = 8)
    @SuppressWarnings("ReturnValueIgnored") // the call throws
    void dying_thread_and_lost_state(Sim sim) {
        AtomicInteger starts = new AtomicInteger();
        sim.server("server", () -> {
            starts.incrementAndGet();
            Echo.main(new String[0]);
        });
        sim.client("app", () -> {
            new Thread(ImmutableList.of().iterator()::next).start();
            Thread.sleep(2_000);
        });
        sim.run(Faults.of(KILL).during(ofSeconds(2)));
        assertThat(starts).as("starts").hasValue(1);
    }

    /** One assertion detects a missing sync, and a file that is truncated before it is rewritten. */
    @SimTest(seeds = 16)
    void two_bugs_at_one_assertion(Sim sim) {
        AtomicReference<String> state = new AtomicReference<>("new");
        sim.embeddedWorkload("app", () -> {
                    Path file = Path.of("value");
                    boolean isIntact = state.get().equals("new") || (Files.exists(file) && Files.size(file) > 0);
                    assertThat(isIntact).as("the value is intact when " + state).isTrue();
                    return id -> {
                        state.compareAndSet("written", "being rewritten");
                        Files.writeString(file, id);
                        state.set("written");
                    };
                })
                .threads(1);
        sim.run(Faults.of(CRASH).during(ofSeconds(4)));
    }

    private static void pings(Sim sim, FaultKind kind) {
        sim.server("server", Echo.class);
        sim.client("app", client -> {
            Echo echo = new Echo(2_000);
            while (client.faultsAreActive()) {
                client.attempt(() -> echo.call("ping"));
                Thread.sleep(1_000);
            }
            client.retry(() -> echo.call("last"));
        });
        sim.run(Faults.of(kind));
    }

    @SimTest(seeds = 30)
    void keeps_a_silent_connection(Sim sim) {
        pings(sim, BLACK_HOLE);
    }

    @SimTest(seeds = 30)
    void keeps_a_slow_connection(Sim sim) {
        pings(sim, LATE_DELIVERY);
    }
}
