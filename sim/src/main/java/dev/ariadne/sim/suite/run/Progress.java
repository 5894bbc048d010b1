package dev.ariadne.sim.suite.run;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.time.Duration;
import java.util.Queue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints the phase and the current test at growing intervals, so that a slow test never leaves the build silent, and a long build stays readable. */
public final class Progress {
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(15);

    /** Some CI services stop a job after ten minutes without output. */
    private static final Duration INTERVAL_MAX = Duration.ofMinutes(5);

    private static final long POLL_MILLIS = 250;

    private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();
    private volatile Supplier<String> phase = () -> "";
    private volatile @Nullable SelectedTest current;

    /**
     * Prints a line on the build's console. Build tools capture {@code System.out} as the output of the current test, and may hide it, but they
     * show the real error stream of a test JVM.
     */
    public static void print(String text) {
        if (SimOption.ALL.value().isPresent() && BuildTool.current() != BuildTool.IDE) {
            Console.printUncaptured(text);
        } else {
            Console.println(text);
        }
    }

    public void setPhase(String description) {
        setPhase(() -> description);
    }

    /** @param description is called on another thread */
    public void setPhase(Supplier<String> description) {
        phase = description;
    }

    /** Passes a task to the thread that prints the progress. A thread of a simulated process cannot use the real console. */
    public void runSoon(Runnable task) {
        pending.add(task);
    }

    /** Returns when all tasks of {@link #runSoon} have ended. */
    public synchronized void runPending() {
        for (Runnable task = pending.poll(); task != null; task = pending.poll()) {
            task.run();
        }
    }

    /** Returns the time of the line that follows the line at the given time. Each time is twice the previous one, up to a limit on the interval. */
    public static Duration timeOfLineAfter(Duration previous) {
        return previous.plus(Comparators.min(Comparators.max(previous, FIRST_INTERVAL), INTERVAL_MAX));
    }

    public void setCurrentTest(SelectedTest test) {
        current = test;
    }

    /** Performs work, and prints its progress meanwhile. */
    public void showDuring(Runnable work) {
        long start = System.nanoTime();
        Timer timer = new Timer("Ariadne progress", true);
        TimerTask report = new TimerTask() {
            private Duration due = timeOfLineAfter(Duration.ZERO);

            @Override
            public void run() {
                runPending();
                Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
                if (elapsed.compareTo(due) >= 0) {
                    due = timeOfLineAfter(elapsed);
                    SelectedTest test = current;
                    print("Ariadne, after " + elapsed.toSeconds() + " s: " + phase.get()
                            + (test == null ? "" : "; running " + test.name()));
                }
            }
        };
        timer.schedule(report, POLL_MILLIS, POLL_MILLIS);
        try {
            work.run();
        } finally {
            timer.cancel();
        }
    }
}
