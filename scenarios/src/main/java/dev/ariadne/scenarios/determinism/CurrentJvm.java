package dev.ariadne.scenarios.determinism;

import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Runs seeds in this JVM. */
final class CurrentJvm implements RunEnvironment {
    /** Runs one seed into a trace, and returns the verdict on it. */
    @FunctionalInterface
    interface Runner {
        String run(long seed, Trace trace);
    }

    private final Runner runner;

    CurrentJvm(Runner runner) {
        this.runner = runner;
    }

    @Override
    public List<Fingerprint> run(Seeds seeds, int threads, Consumer<Fingerprint> onEach) {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            CompletionService<Fingerprint> running = new ExecutorCompletionService<>(executor);
            for (long i = 0; i < seeds.count(); i++) {
                long seed = seeds.get(i);
                running.submit(() -> fingerprint(seed, Trace.withCheckpoints(Fingerprint.EVERY)));
            }
            List<Fingerprint> all = new ArrayList<>();
            for (long i = 0; i < seeds.count(); i++) {
                Fingerprint next = running.take().get();
                onEach.accept(next);
                all.add(next);
            }
            all.sort(Comparator.comparingLong(Fingerprint::seed));
            return all;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run ended with " + e.getCause(), e);
        } finally {
            executor.shutdownNow();
        }
    }

    private Fingerprint fingerprint(long seed, Trace trace) {
        String verdict;
        try {
            verdict = runner.run(seed, trace);
        } catch (RuntimeException | AssertionError e) {
            verdict = e.toString(); // the exception must be reproducible too
        }
        return Fingerprint.of(seed, trace, verdict);
    }

    @Override
    public Excerpt excerpt(long seed, Stretch stretch) {
        return Excerpt.of(stretch, trace -> fingerprint(seed, trace));
    }

    @Override
    public void close() {
        // nothing to release
    }
}
