package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the simulated time and the busiest threads of each long-running seed. It only samples the runs and has no effect on them. */
final class LongSeeds {
    private static final long INTERVAL_NANOS = 20_000_000_000L;
    private static final int THREADS_SHOWN = 3;
    private static final String REFERENCE = "reference run without faults";
    private static final String LEARNING = "learning run";

    private final String test;
    private final LongSupplier clock;
    private final Consumer<String> out;
    private final Queue<Run> runs = new ConcurrentLinkedQueue<>();

    LongSeeds(String test, LongSupplier clock, Consumer<String> out) {
        this.test = test;
        this.clock = clock;
        this.out = out;
    }

    /**
     * Returns a watched simulation for one run. If that run needs a reference run, it calls the simulation a second time.
     *
     * @param purpose distinguishes the run from others with the same seed; empty for an ordinary run
     */
    Simulation watching(Simulation simulation, String purpose) {
        AtomicBoolean hasBegun = new AtomicBoolean();
        return sim -> {
            Run run = new Run(sim, hasBegun.getAndSet(true) ? REFERENCE : purpose);
            runs.add(run);
            try {
                simulation.run(sim);
            } finally {
                runs.remove(run);
            }
        };
    }

    synchronized void sample() {
        runs.forEach(Run::sample);
    }

    private final class Run {
        private final Sim sim;
        private final String purpose;
        private final long begun = clock.getAsLong();
        private long printed = begun;

        /** For each thread, the number of samples in which it was running since the last line was printed. */
        private final Map<String, Integer> turns = new HashMap<>();

        private int samples;

        Run(Sim sim, String purpose) {
            this.sim = sim;
            this.purpose = purpose;
        }

        void sample() {
            samples++;
            Simulator.of(sim).runningThread().ifPresent(thread -> turns.merge(thread, 1, Integer::sum));
            long now = clock.getAsLong();
            boolean awaitsReference = turns.isEmpty()
                    && !purpose.equals(REFERENCE)
                    && runs.stream().anyMatch(other -> other.purpose.equals(REFERENCE));
            if (awaitsReference) {
                printed = now;
                samples = 0;
            } else if (now - printed >= INTERVAL_NANOS) {
                out.accept(String.format(
                        Locale.ROOT,
                        "%s: seed %d%s has simulated %.3f s in %d s%s",
                        test,
                        sim.seed(),
                        describe(),
                        sim.world().now() / 1e9,
                        (now - begun) / 1_000_000_000,
                        turns.isEmpty() ? "" : "; busiest threads: " + busiest()));
                printed = now;
                turns.clear();
                samples = 0;
            }
        }

        private String describe() {
            Simulator run = Simulator.of(sim);
            String kind = run.effects().isLearning()
                    ? LEARNING
                    : purpose.isEmpty() && run.racesRequests() ? SeedRunner.RACES : purpose;
            String text = Stream.concat(Stream.of(kind), run.progress().phase().map(Object::toString).stream())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(": "));
            return text.isEmpty() ? "" : " (" + text + ")";
        }

        private String busiest() {
            return turns.entrySet().stream()
                    .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(THREADS_SHOWN)
                    .map(entry -> entry.getKey() + " (" + 100 * entry.getValue() / samples + " %)")
                    .collect(Collectors.joining(", "));
        }
    }
}
