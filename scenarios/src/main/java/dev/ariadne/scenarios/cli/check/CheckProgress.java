package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.ObjectVerdict;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shows the progress of a long check: as one updating line on a terminal, and as an occasional line elsewhere. A short
 * check prints nothing. A separate thread prints the progress, because an engine reports nothing until it finishes.
 */
final class CheckProgress implements AutoCloseable {
    /**
     * The system property that says whether the output is a terminal. The launcher sets it, because Java cannot detect
     * a terminal reliably before version 22.
     */
    private static final boolean TERMINAL = Boolean.getBoolean("ariadne.terminal");

    private static final long FIRST_MILLIS = TERMINAL ? 1_000 : 30_000;
    private static final long NEXT_MILLIS = TERMINAL ? 200 : 30_000;

    private final String file;
    private final PrintWriter out;
    private final long begun = System.nanoTime();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger judged = new AtomicInteger();
    private final Thread teller = new Thread(this::tell, "progress");
    private volatile String stage = "reading";
    private volatile int partitions;

    /** Whether a progress line must be erased. Guarded by this. */
    private boolean shown;

    CheckProgress(String file, PrintWriter out) {
        this.file = file;
        this.out = out;
        teller.setDaemon(true);
        teller.start();
    }

    /**
     * Wraps an engine so that the progress line shows the given name and how many of the {@code total} calls have been
     * made.
     */
    Engine counted(String name, Engine engine, int total) {
        judged.set(0);
        partitions = total;
        stage = name;
        return new Counted(engine);
    }

    private final class Counted implements Engine {
        private final Engine engine;

        Counted(Engine engine) {
            this.engine = engine;
        }

        @Override
        public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
            ObjectVerdict verdict = engine.check(model, operations, limits);
            judged.incrementAndGet();
            return verdict;
        }
    }

    private void tell() {
        try {
            long wait = FIRST_MILLIS;
            while (!closed.await(wait, TimeUnit.MILLISECONDS)) {
                show();
                wait = NEXT_MILLIS;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void show() {
        if (closed.getCount() == 0) {
            return;
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        String done =
                partitions == 0 ? "" : String.format(Locale.ROOT, ", %,d of %,d partitions", judged.get(), partitions);
        String line = String.format(Locale.ROOT, "%s: %s%s, %.0f s", file, stage, done, seconds);
        out.print(TERMINAL ? "\r\u001b[K" + line : line + System.lineSeparator());
        out.flush();
        shown = true;
    }

    /** Erases the progress line and stops printing. */
    @Override
    public synchronized void close() {
        closed.countDown();
        if (TERMINAL && shown) {
            out.print("\r\u001b[K");
            out.flush();
        }
    }
}
