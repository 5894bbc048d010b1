package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.engine.settings.Options;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;

/** Shows the progress of long work: as one updating line on a terminal, and as an occasional line elsewhere. */
public final class ProgressLine {
    /**
     * The system property that says whether the output is a terminal. The launcher sets it, because Java cannot detect
     * a terminal reliably before version 22.
     */
    public static final boolean TERMINAL = Boolean.getBoolean("ariadne.terminal");

    /**
     * The system property with a prefix for progress lines. A parent process sets it when it starts this JVM for part
     * of a longer job.
     */
    private static final String LABEL = System.getProperty("ariadne.label", "");

    private static final long TERMINAL_NANOS = 200_000_000L;

    private final long intervalNanos;
    private long total;
    private final PrintWriter out;
    private String label;
    private final long begun = System.nanoTime();
    private long done;

    /** The time and the number of completed runs at the end of the warm-up. */
    private long warmSince = begun;

    private long doneBeforeWarm;
    private boolean isWarmingUp;
    private Supplier<Duration> timeLeft = () -> Options.UNLIMITED;
    private volatile long shown = begun;

    public ProgressLine(long total, PrintWriter out) {
        this(total, out, LABEL, 30);
    }

    /** @param intervalSeconds the time between two lines if the output is not a terminal */
    ProgressLine(long total, PrintWriter out, String label, int intervalSeconds) {
        this.label = label;
        intervalNanos = TERMINAL ? TERMINAL_NANOS : intervalSeconds * 1_000_000_000L;
        this.total = total;
        this.out = out;
    }

    /** Names the part of a longer job that these runs belong to. */
    public void namePart(String part) {
        label += part + ": ";
    }

    public void expectAtLeast(long runs) {
        total = Math.max(total, runs);
    }

    /** Declares that the work ends after the given time, even if runs are left. */
    public void endsAfter(Supplier<Duration> left) {
        timeLeft = left;
    }

    public double seconds() {
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Performs runs that the estimate omits, because they also load classes or learn. */
    public void warmUp(Runnable runs) {
        isWarmingUp = true;
        runs.run();
        isWarmingUp = false;
        warmSince = System.nanoTime();
        doneBeforeWarm = done;
    }

    public void done(long failures) {
        done++;
        if (isDue() && !isWarmingUp) {
            double rate = (done - doneBeforeWarm) * 1e9 / (System.nanoTime() - warmSince);
            show(String.format(
                    Locale.ROOT,
                    "%,d of %,d seeds, %s, %.0f s left, %d failed",
                    done,
                    total,
                    speed(rate),
                    Math.max(0, Math.min((total - done) / rate, (double)
                            timeLeft.get().toSeconds())),
                    failures));
        }
    }

    static String speed(double seedsPerSecond) {
        return seedsPerSecond >= 1
                ? String.format(Locale.ROOT, "%.1f per second", seedsPerSecond)
                : String.format(Locale.ROOT, "%.1f s per seed", 1 / seedsPerSecond);
    }

    /** Returns whether enough time has passed since the last line. */
    public boolean isDue() {
        return System.nanoTime() - shown >= intervalNanos;
    }

    public void show(String text) {
        shown = System.nanoTime();
        String line = label + text;
        out.print(TERMINAL ? "\r\u001b[K" + line : line + System.lineSeparator());
        out.flush();
    }

    /** Erases the progress line before other output. */
    public void clear() {
        if (TERMINAL) {
            out.print("\r\u001b[K");
            out.flush();
        }
    }
}
