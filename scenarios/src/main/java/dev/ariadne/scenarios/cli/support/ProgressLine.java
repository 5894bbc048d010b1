package dev.ariadne.scenarios.cli.support;

import java.io.PrintWriter;
import java.util.Locale;

/** Shows the progress of long work: as one updating line on a terminal, and as an occasional line elsewhere. */
public final class ProgressLine {
    /**
     * The system property that says whether the output is a terminal. The launcher sets it, because Java cannot detect
     * a terminal reliably before version 22.
     */
    private static final boolean TERMINAL = Boolean.getBoolean("ariadne.terminal");

    /**
     * The system property with a prefix for progress lines. A parent process sets it when it starts this JVM for part
     * of a longer job.
     */
    private static final String LABEL = System.getProperty("ariadne.label", "");

    private static final long TERMINAL_NANOS = 200_000_000L;
    private static final long PLAIN_NANOS = 30_000_000_000L;

    private final long total;
    private final PrintWriter out;
    private final long begun = System.nanoTime();
    private long done;
    private long shown = begun;

    public ProgressLine(long total, PrintWriter out) {
        this.total = total;
        this.out = out;
    }

    public double seconds() {
        return (System.nanoTime() - begun) / 1e9;
    }

    public void done(int failures) {
        done++;
        long now = System.nanoTime();
        if (now - shown < (TERMINAL ? TERMINAL_NANOS : PLAIN_NANOS)) {
            return;
        }
        shown = now;
        double rate = done / seconds();
        String line = String.format(
                Locale.ROOT,
                "%s%,d of %,d seeds, %.1f per second, %.0f s left, %d failed",
                LABEL,
                done,
                total,
                rate,
                (total - done) / rate,
                failures);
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
