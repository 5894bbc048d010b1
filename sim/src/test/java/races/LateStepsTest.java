package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new thread, a bind and a connect can be late, even though the code before them has no switch point. */
class LateStepsTest {
    /** Throws if the step that the argument names takes a millisecond. */
    public static final class Impatient {
        private static boolean hasRun;

        private Impatient() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            switch (args[0]) {
                case "start" -> start();
                case "bind" -> {
                    long start = System.nanoTime();
                    new ServerSocket(7000).close();
                    check(System.nanoTime() - start < 1_000_000);
                }
                default -> connect();
            }
        }

        private static void start() throws InterruptedException {
            ExecutorService pool = Executors.newSingleThreadExecutor();
            pool.execute(() -> hasRun = true);
            Thread.sleep(1);
            check(hasRun);
            pool.shutdown();
        }

        private static void connect() throws IOException {
            try (ServerSocket listener = new ServerSocket(0)) {
                long start = System.nanoTime();
                new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort()).close();
                check(System.nanoTime() - start < 1_000_000);
            }
        }

        private static void check(boolean isInTime) {
            if (!isInTime) {
                throw new AssertionError("late");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "bind", "connect"})
    void seeds_delay_the_step_and_its_plan_replays_the_delay(String step) throws IOException {
        Simulation simulation = sim -> {
            Played.once(sim, "app", Impatient.class, step);
            sim.runFor(Duration.ofSeconds(1));
        };
        List<Sim> failed = LongStream.rangeClosed(1, 60)
                .mapToObj(seed -> Plays.play(seed, simulation))
                .filter(sim -> sim.violation() != null)
                .toList();
        assertThat(failed).isNotEmpty().hasSizeLessThan(20);

        Sim first = failed.get(0);
        Plan plan = Switches.expansions(
                        Simulator.of(first).plan(),
                        Simulator.of(first).schedule().switches())
                .get(0);
        assertThat(PlanText.write(plan)).contains("~" + step);
        Sim replayed = Plays.replay(plan, simulation);
        assertThat(replayed.violation()).isEqualTo(first.violation());
    }
}
