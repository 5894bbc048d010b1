package linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.Method;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each kind of stalled run reports the files and calls that its programs were denied. */
@Tag("live")
class StallTest {
    private static final String DENIALS = """

            Files and calls that were denied on box:
              /proc/net/snmp: ENOENT in NAME, 3 times
              socket with the family 2, type 3 and protocol 1: EPERM in NAME, 2 times
              setsockopt with SO_ZEROCOPY: ENOPROTOOPT in NAME
              /ready: ENOENT in NAME""";

    @BeforeAll
    static void requireTracer() {
        Programs.require("sh");
    }

    private static Machine start(Sim sim, int sleepMicros) {
        return sim.server("box", Linux.program(Programs.compile("behaviours.c")), "denied", "" + sleepMicros);
    }

    private static void assertListsDenials(String message, String symptom) {
        assertThat(message.replaceAll("behaviours[^,\n]*", "NAME"))
                .contains(symptom)
                .endsWith(DENIALS);
    }

    @Test
    void server_that_is_not_ready() {
        Sim run = Programs.play(1, sim -> {
            start(sim, 900_000).readyOnPort(80);
            sim.awaitReady();
        });
        assertListsDenials(Programs.outcome(run), "box was not ready");
    }

    static void waitForClient(Sim sim) {
        sim.clients(1, client -> Thread.sleep(Duration.ofDays(1).toMillis()));
        sim.run();
    }

    @Test
    void client_that_does_not_finish() {
        Sim run = Programs.play(1, sim -> {
            start(sim, 900_000);
            // A machine can run only code that was loaded as that of a @SimTest.
            TestClasses classes = TestClasses.of(StallTest.class);
            Simulator.of(sim).atEnd(classes::close);
            Method method = classes.find(StallTest.class).getDeclaredMethod("waitForClient", Sim.class);
            method.setAccessible(true);
            method.invoke(null, sim);
        });
        assertListsDenials(Programs.outcome(run), "client1 did not finish");
    }

    @Test
    void wait_that_times_out() {
        assertListsDenials(
                Programs.run(1, Programs.compile("behaviours.c"), "denied", "900000")
                        .outcome(),
                "Timed out");
    }

    private static final Simulation ENDLESS = sim -> {
        start(sim, 1);
        sim.runFor(Duration.ofMinutes(5));
    };

    @Test
    void exceeded_budget() {
        Sim run = Sim.play(ENDLESS, 1, new Budget(2_000, Budget.USUAL.nanos()), new Trace());
        assertListsDenials(Programs.outcome(run), "still running after 2000 events");
    }

    @Test
    void hang() {
        exceeded_budget(); // compiles the programs and loads the classes, which must not count as the hang
        var report = Batch.run(ENDLESS, new long[] {1}, Budget.USUAL, 1, Duration.ofSeconds(1));
        assertListsDenials(report.failures().get(0).violation().detail(), "of real time");
    }
}
