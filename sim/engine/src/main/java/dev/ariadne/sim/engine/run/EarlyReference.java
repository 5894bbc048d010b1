package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Performs the reference run of a large program before the search begins. A reference run on demand starts while all search threads are using their
 * classes, so it would load another copy of the program.
 *
 * <p>With several threads, the reference run accompanies the warm-up run, and loads the classes that the second thread will use. It starts once the
 * warm-up run has shown the program to be large. With one thread, it follows the warm-up run and reuses its classes. The two cannot be one run,
 * because a reference run omits the checks and has other phases.
 */
final class EarlyReference {
    private static final Duration POLL = Duration.ofMillis(200);

    private final int threads;
    private final Predicate<Simulator> isLarge;
    private final AtomicReference<@Nullable Simulator> warmUp = new AtomicReference<>();
    private @Nullable Thread thread;

    EarlyReference(int threads, Predicate<Simulator> isLarge) {
        this.threads = threads;
        this.isLarge = isLarge;
    }

    /** Returns a simulation whose first run is the warm-up run. */
    Simulation watching(Simulation simulation) {
        return sim -> {
            warmUp.compareAndSet(null, Simulator.of(sim));
            simulation.run(sim);
        };
    }

    /** Must be called regularly during the warm-up run, by the thread that waits for that run. */
    void poll() {
        if (threads > 1) {
            startIf(isLarge);
        }
    }

    private synchronized void startIf(Predicate<Simulator> condition) {
        Simulator run = warmUp.get();
        if (thread == null && run != null && condition.test(run)) {
            // The task discards an exception, because a run that needs the measurements tries again and reports it.
            thread = new Thread(new FutureTask<>(run::prepareReference, true), "sim-reference");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Completes the reference run after the warm-up run has ended. */
    void finish(Runnable whileWaiting) {
        startIf(isLarge.and(Simulator::mayNeedReference));
        try {
            while (thread != null && thread.isAlive()) {
                thread.join(POLL.toMillis());
                whileWaiting.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the batch was interrupted", e);
        }
    }

    /** Interrupts the reference run if it is still in progress. */
    void cancel() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
