package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Runs seeds in this JVM. */
record CurrentJvm(Runner runner) implements RunEnvironment {
    /** Runs one seed, records its events in the trace, and returns the run's verdict. */
    @FunctionalInterface
    interface Runner {
        String run(long seed, Trace trace);
    }

    @Override
    public List<Fingerprint> run(Seeds seeds, int threads, Consumer<Fingerprint> onEach) {
        List<Fingerprint> all = new ArrayList<>();
        ParallelRuns.run(
                seeds.count(),
                index -> fingerprint(seeds.get(index), Trace.withCheckpoints(Fingerprint.EVERY)),
                threads,
                Options.UNLIMITED,
                (index, fingerprint) -> {
                    onEach.accept(fingerprint);
                    return all.add(fingerprint);
                });
        all.sort(Comparator.comparingLong(Fingerprint::seed));
        return all;
    }

    private Fingerprint fingerprint(long seed, Trace trace) {
        String verdict;
        try {
            verdict = runner.run(seed, trace);
        } catch (RuntimeException | AssertionError e) {
            UnsupportedPlatformException.throwIfCauseOf(e);
            verdict = e.toString(); // a repeated run must throw the same exception too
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
