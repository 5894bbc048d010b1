package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import planted.SourceLines;

/** Checks that a run which exceeds its limit of events names the loop that has used them. */
class EventLimitTest {
    public static final class Loops {
        private Loops() {}

        @SuppressWarnings("FutureReturnValueIgnored")
        public static void main(String[] arguments) throws InterruptedException {
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            if (arguments[0].equals("timer")) {
                timer.scheduleAtFixedRate(() -> {}, 0, 1, TimeUnit.MILLISECONDS); // cause: timer
            }
            while (true) {
                switch (arguments[0]) {
                    case "helper" -> Cycles.sleep(1); // cause: helper
                    case "threads" -> {
                        Thread task = new Thread(() -> {});
                        task.start();
                        task.join(); // cause: threads
                    }
                    default -> Thread.sleep(200); // cause: idle
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"helper, called from", "threads, busy at", "timer, started at"})
    void report_names_the_busy_loop_and_not_the_idle_one(String kind, String before) {
        Sim ended = Sim.play(
                sim -> {
                    sim.server("quiet", Loops.class, "idle");
                    sim.server("busy", Loops.class, kind);
                    sim.runFor(Duration.ofMinutes(1));
                },
                1,
                new Budget(2_000, Budget.USUAL.nanos()),
                new Trace());

        assertThat(ended.violation().detail())
                .contains(before + " " + SourceLines.of(EventLimitTest.class, kind))
                .doesNotContain("quiet", SourceLines.of(EventLimitTest.class, "idle"));
    }
}
