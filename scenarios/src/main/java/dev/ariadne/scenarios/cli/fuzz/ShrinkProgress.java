package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.sim.harness.TimeLimit;
import dev.ariadne.sim.nemesis.Plan;
import java.io.PrintWriter;
import java.util.Locale;

/** Shows the progress of shrinking and the time that it may still take. Thread-safe. */
final class ShrinkProgress {
    private static final boolean TERMINAL = Boolean.getBoolean("ariadne.terminal");
    private static final long SHOW_NANOS = TERMINAL ? 200_000_000L : 30_000_000_000L;

    private final PrintWriter out;
    private final TimeLimit limit;
    private long shown = System.nanoTime() - SHOW_NANOS;
    private boolean isOver;
    private Plan plan;

    ShrinkProgress(PrintWriter out, Plan whole, TimeLimit limit) {
        this.out = out;
        this.limit = limit;
        plan = whole;
        show();
    }

    /** Records the smallest failing plan so far. */
    synchronized void left(Plan smaller) {
        plan = smaller;
        show();
    }

    /** Prints the progress again if enough time has passed. */
    synchronized void show() {
        long now = System.nanoTime();
        if (isOver || now - shown < SHOW_NANOS) {
            return;
        }
        shown = now;
        String line = String.format(
                Locale.ROOT,
                "shrinking the plan of seed %d: %d faults, %d operations left, %d of at most %d s",
                plan.seed(),
                plan.faults().size(),
                plan.operations().size(),
                limit.elapsed().toSeconds(),
                limit.limit().toSeconds());
        out.print(TERMINAL ? "\r\u001b[K" + line : line + System.lineSeparator());
        out.flush();
    }

    /** Stops printing, even if obsolete trial runs continue for a while. */
    synchronized void clear() {
        isOver = true;
        if (TERMINAL) {
            out.print("\r\u001b[K");
            out.flush();
        }
    }
}
