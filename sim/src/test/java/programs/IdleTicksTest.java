package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Knob;
import java.time.Duration;

/** The program's ticks must stay correct when the simulator merges idle ones. */
class IdleTicksTest {
    private static final long MILLI = 1_000_000;
    private static final int TICKS = 2_100;

    public static final class Wheel {
        public static void main(String[] arguments) throws InterruptedException {
            long start = System.nanoTime();
            for (long ticks = 0; ticks < TICKS; ) {
                long left = start + (ticks + 1) * MILLI - System.nanoTime();
                if (left > 0) {
                    Thread.sleep((left + MILLI - 1) / MILLI);
                } else {
                    ticks++;
                }
            }
            System.out.println("done");
        }
    }

    public static final class Counter {
        static volatile long cachedTime;

        public static void main(String[] arguments) throws InterruptedException {
            for (int ticks = 0; ticks < TICKS; ticks++) {
                Thread.sleep(1);
                cachedTime = System.nanoTime();
            }
            System.out.println("done");
        }
    }

    private static void endsInTime(Sim sim, Class<?> program) {
        sim.holdThreads(Duration.ofSeconds(1));
        Machine server = sim.server("server", program);
        sim.runFor(Duration.ofMillis(TICKS + 50));
        assertThat(server.log()).contains("done");
    }

    @SimTest(seeds = 1)
    void timer_wheel_catches_up_with_few_events(Sim sim) {
        endsInTime(sim, Wheel.class);
        assertThat(sim.world().steps()).isLessThan(TICKS / 2);
        assertThat(Simulator.of(sim).plan().knob(Knob.MERGED_TICKS)).isEqualTo("true");
    }

    @SimTest(seeds = 1)
    void thread_that_counts_its_sleeps_keeps_them(Sim sim) {
        endsInTime(sim, Counter.class);
    }
}
