package services;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import org.junit.jupiter.api.Test;
import planted.Lines;

/** Checks {@link Sim#awaitQuiet}. */
class QuietTest {
    private final Runs runs = new Runs(QuietTest.class);

    private static long millis(Sim sim) {
        return sim.world().now() / 1_000_000;
    }

    private static Machine server(Sim sim) {
        return sim.server("echo", () -> Lines.serve(request -> request)).readyOnPort(Lines.PORT);
    }

    /** The backlog stalls for 5 s, is empty for less than the period, and then has more work until 7 s. */
    static void stallAndGap(Sim sim) {
        sim.awaitQuiet(ofSeconds(1), () -> millis(sim) < 5_000 || (millis(sim) > 5_800 && millis(sim) < 7_000) ? 1 : 0);
        assertThat(millis(sim)).isEqualTo(8_000);
    }

    @Test
    void neither_a_stalled_backlog_nor_a_short_gap_counts_as_quiet() {
        assertThat(runs.failure("stallAndGap")).isEqualTo("passed");
    }

    @SimTest(seeds = 1)
    void period_begins_again_after_a_server_was_not_ready(Sim sim) {
        Machine server = sim.server("echo", () -> {
            Thread.sleep(3_000);
            Lines.serve(request -> request);
        });
        server.readyOnPort(Lines.PORT);
        sim.after(ofMillis(3_500), () -> {
            server.kill();
            server.start();
        });
        sim.awaitQuiet(ofSeconds(1), () -> 0);
        assertThat(millis(sim)).isBetween(7_500L, 7_700L);
    }

    static void stuck(Sim sim) {
        server(sim);
        sim.timeout(ofSeconds(10));
        sim.awaitQuiet(ofSeconds(1), () -> 3);
    }

    @Test
    void system_that_never_becomes_quiet_fails_the_run() {
        assertThat(runs.failure("stuck"))
                .contains(
                        "did not become quiet within 10 s. Its backlog must be 0 for 1 s, but has been 3 for 10",
                        "echo is running.");
    }

    static void shortPeriod(Sim sim) {
        sim.awaitQuiet(ofMillis(1), () -> 0);
    }

    static void longPeriod(Sim sim) {
        sim.awaitQuiet(ofMinutes(2), () -> 0);
    }

    static void negativeBacklog(Sim sim) {
        sim.awaitQuiet(ofSeconds(1), () -> -1);
    }

    static void unstartedClient(Sim sim) {
        sim.client("writer", () -> {});
        sim.awaitQuiet(ofSeconds(1), () -> 0);
    }

    @Test
    void misuse_is_rejected() {
        assertThat(runs.failure("shortPeriod")).contains("at least 0.1 s", "but got 0.001 s");
        assertThat(runs.failure("longPeriod")).contains("less than sim.timeout (120 s), but got 120 s");
        assertThat(runs.failure("negativeBacklog")).contains("must not be negative, but is -1");
        assertThat(runs.failure("unstartedClient")).contains("does not start clients. The code of writer never ran.");
    }
}
