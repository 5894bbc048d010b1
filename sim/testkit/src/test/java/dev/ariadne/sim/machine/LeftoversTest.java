package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import programs.Churn;

/** Checks that a machine leaks nothing after its run has ended. */
@Tag("live")
class LeftoversTest {
    private static final int RUNS = 100;

    /** The serial collector compacts the heap completely only in every fourth collection. */
    private static final int COLLECTIONS = 4;

    /** Leaked static state, threads or classes would exceed this limit. */
    private static final long BYTES_MAX = RUNS * 100_000L;

    private record Size(long heap, int threads, int classes) {
        static Size now() throws InterruptedException {
            for (int i = 0; i < COLLECTIONS; i++) {
                System.gc();
                Thread.sleep(20);
            }
            return new Size(
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ManagementFactory.getClassLoadingMXBean().getLoadedClassCount());
        }
    }

    @Test
    void a_hundred_runs_leave_no_thread_no_class_and_no_memory() throws InterruptedException {
        play(20);
        Size before = Size.now();
        play(RUNS);
        Size after = Size.now();
        assertThat(after.threads).as("threads").isLessThanOrEqualTo(before.threads + 2);
        assertThat(after.classes).as("classes").isLessThan(before.classes + RUNS);
        assertThat(after.heap).as("bytes").isLessThan(before.heap + BYTES_MAX);
    }

    private static void play(int runs) {
        for (int seed = 1; seed <= runs; seed++) {
            Plays.pass(seed, LeftoversTest::crashInTheMiddle);
        }
    }

    private static void crashInTheMiddle(Sim sim) {
        Machine machine = sim.server("one", Churn.class);
        sim.runFor(Duration.ofMillis(15));
        switch ((int) sim.seed() % 4) {
            case 0 -> machine.kill();
            case 1 -> machine.powerOff();
            case 2 -> machine.stop();
            default -> {} // keeps running until the end
        }
        sim.runFor(Duration.ofMillis(5));
        machine.start();
        sim.runFor(Duration.ofMillis(5));
    }
}
