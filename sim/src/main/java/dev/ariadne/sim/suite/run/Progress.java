package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import org.jspecify.annotations.Nullable;

/** Prints the phase and the current test at regular intervals, so that a slow test never leaves the build silent. */
public final class Progress {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private volatile String phase = "";
    private volatile @Nullable SelectedTest current;

    /**
     * Prints a line on the build's console. Build tools capture {@code System.out} as the output of the current test, and may hide it, but they
     * show the real error stream of a test JVM.
     */
    public static void print(String text) {
        if (SimOption.ALL.value().isPresent() && BuildTool.current() != BuildTool.IDE) {
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset()).println(text);
        } else {
            System.out.println(text);
        }
    }

    public void setPhase(String description) {
        phase = description;
    }

    public void setCurrentTest(SelectedTest test) {
        current = test;
    }

    /** Performs work, and prints its progress meanwhile. */
    public void showDuring(Runnable work) {
        long start = System.nanoTime();
        Timer timer = new Timer("Ariadne progress", true);
        TimerTask report = new TimerTask() {
            @Override
            public void run() {
                SelectedTest test = current;
                print("Ariadne, after "
                        + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s: " + phase
                        + (test == null ? "" : "; running " + test.name()));
            }
        };
        timer.schedule(report, INTERVAL.toMillis(), INTERVAL.toMillis());
        try {
            work.run();
        } finally {
            timer.cancel();
        }
    }
}
