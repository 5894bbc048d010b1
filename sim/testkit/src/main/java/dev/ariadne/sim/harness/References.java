package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.workload.load.EffectsReference;
import dev.ariadne.sim.workload.load.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Performs the {@linkplain Reference reference runs} of one test on demand, and keeps their measurements. Concurrent runs share this object. */
@Internal
public final class References {
    /** The reference run has the same seed for all runs, so that a replay of a single seed gets the measurements that its batch had. */
    private static final long SEED = 1;

    private static final Duration HANG = Duration.ofMinutes(10);

    /** A learning run waits for background work after each of its trials, so the test's limit on simulated time does not suit it. */
    private static final Duration LEARNING_MAX = Duration.ofDays(30);

    private final Map<SortedMap<String, String>, Map<String, Long>> byPicks = new LinkedHashMap<>();

    private final Map<List<?>, Supplier<Learned>> effects = new LinkedHashMap<>();

    private volatile @Nullable SavedEffects saved;

    /** Renews the time limit of each run that waits for measurements. */
    private final List<Runnable> waiting = Collections.synchronizedList(new ArrayList<>());

    public void saveEffectsIn(SavedEffects saved) {
        this.saved = saved;
    }

    /**
     * Returns the measurements for the given values of {@link Sim#pick}. The calling run waits meanwhile, and gets its limit of real time anew.
     *
     * @param loader the context class loader with which the calling run began
     */
    Map<String, Long> get(Simulation simulation, Budget budget, SortedMap<String, String> picks, ClassLoader loader) {
        // The checks treat missing measurements as those of a perfect run.
        return once(
                byPicks,
                picks,
                loader,
                new TreeMap<>(),
                () -> Simulator.playReference(simulation, calm(picks), budget, new EffectsReference.Unused())
                        .reference
                        .measured());
    }

    /** Like {@link #get}, for the effects of a workload. The result throws if they cannot be learned. */
    Supplier<Learned> effectsOf(
            String workload,
            Simulation simulation,
            Budget budget,
            SortedMap<String, String> picks,
            ClassLoader loader) {
        String failed = "The effects of " + workload + " cannot be learned, because the run without faults ";
        return once(effects, List.of(workload, picks), loader, failing(failed + "hangs."), () -> {
            SavedEffects files = saved;
            String name = workload + " " + picks;
            Optional<Learned> known = files == null ? Optional.empty() : files.read(name);
            if (known.isPresent()) {
                return known::get;
            }
            List<Learned> result = new ArrayList<>();
            Simulator run = Simulator.playReference(
                    simulation, calm(picks), forLearning(budget), new EffectsReference.Learning(workload, learned -> {
                        result.add(learned);
                        throw new IllegalStateException("The learning run needs no more of the test.");
                    }));
            if (files != null && !result.isEmpty()) {
                files.write(name, result.get(0), run.inputs());
            }
            String reason = Optional.ofNullable(run.checks.violation())
                    .map(Violation::detail)
                    .orElse("It does not reach that workload.");
            return result.isEmpty()
                    ? failing(reason.startsWith("The effects of") ? reason : failed + "fails: " + reason)
                    : () -> result.get(0);
        });
    }

    static Budget forLearning(Budget ofTest) {
        return new Budget(Math.max(ofTest.events(), Budget.USUAL.events()), LEARNING_MAX.toNanos());
    }

    private static Supplier<Learned> failing(String message) {
        return () -> {
            throw new IllegalStateException(message);
        };
    }

    private static RunSpec calm(SortedMap<String, String> picks) {
        return RunSpec.withoutFaults(SEED).withKnobs(picks);
    }

    private <K, V> V once(Map<K, V> cache, K key, ClassLoader loader, V ifHung, Supplier<V> run) {
        Runnable renewal = ParallelRuns.timeLimitRenewal();
        waiting.add(renewal);
        try {
            synchronized (cache) {
                return cache.computeIfAbsent(
                        key, any -> inOwnThread(run, loader).orElse(ifHung));
            }
        } finally {
            waiting.remove(renewal);
        }
    }

    /** Returns nothing if the run hangs. */
    private <V> Optional<V> inOwnThread(Supplier<V> run, ClassLoader loader) {
        List<V> results = new ArrayList<>();
        ParallelRuns.Listener<V> listener = new ParallelRuns.Listener<>() {
            @Override
            public boolean finished(long index, V result) {
                return results.add(result);
            }

            @Override
            public void hung(long index, Throwable where, @Nullable V late) {}

            @Override
            public void poll() {
                waiting.forEach(Runnable::run);
            }
        };
        // The new thread must not count as one of the calling run's threads.
        ParallelRuns.withInheritedLoader(loader, () -> ParallelRuns.run(1, index -> run.get(), 1, HANG, listener));
        return results.stream().findFirst();
    }
}
