package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.ObjectVerdict;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shows the progress of a long check: as one updating line on a terminal, and as an occasional line elsewhere. A short
 * check prints nothing. A separate thread prints the progress, because an engine reports nothing until it finishes.
 */
final class CheckProgress implements AutoCloseable {
    private static final long FIRST_MILLIS = 1_000;
    private static final long NEXT_MILLIS = 200;

    private final String file;
    private final ProgressLine line;
    private final AtomicInteger checked = new AtomicInteger();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile String stage = "reading";
    private volatile int partitions;

    /** Whether a progress line must be erased. Guarded by this. */
    private boolean shown;

    CheckProgress(String file, PrintWriter out) {
        this.file = file;
        line = new ProgressLine(0, out);
        var unused = timer.scheduleWithFixedDelay(this::show, FIRST_MILLIS, NEXT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Shows a stage that has no partitions to count. */
    void enter(String name) {
        partitions = 0;
        stage = name;
    }

    /**
     * Wraps an engine so that the progress line shows the given name and how many of the {@code total} calls have been
     * made.
     */
    Engine counted(String name, Engine engine, int total) {
        checked.set(0);
        partitions = total;
        stage = name;
        return new Engine() {
            @Override
            public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
                ObjectVerdict verdict = engine.check(model, operations, limits);
                checked.incrementAndGet();
                return verdict;
            }

            @Override
            public boolean showsAll(Model<?> model) {
                return engine.showsAll(model);
            }
        };
    }

    private synchronized void show() {
        if (timer.isShutdown() || !line.isDue()) {
            return;
        }
        String done =
                partitions == 0 ? "" : String.format(Locale.ROOT, ", %,d of %,d partitions", checked.get(), partitions);
        line.show(String.format(Locale.ROOT, "%s: %s%s, %.0f s", file, stage, done, line.seconds()));
        shown = true;
    }

    /** Erases the progress line and stops printing. */
    @Override
    public synchronized void close() {
        timer.shutdown();
        if (shown) {
            line.clear();
            shown = false;
        }
    }
}
