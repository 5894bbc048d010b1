package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Maps;
import dev.ariadne.sim.Internal;
import dev.ariadne.sim.check.Reached;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.thread.SpinningError;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation with many seeds in parallel. Each run has its own world, and results are counted in the order of the seeds, so the report does
 * not depend on the number of threads, even if the batch stops early.
 */
public final class Batch {
    /** Performs the run with a given index. */
    private final IntFunction<Sim> play;

    private final long[] seeds;
    private final Duration hang;
    private final Listener listener;

    private final Reached checks = new Reached();
    private final Reached buggify = new Reached();
    private final Reached faults = new Reached();
    private final TreeMap<Integer, SeedFailure> failures = new TreeMap<>();
    private final long[] hashes;
    private int counted;
    private long events;
    private long nanos;

    /** Receives the progress and the results of a batch, on the thread that started it. */
    @FunctionalInterface
    public interface Listener {
        /** Receives the numbers of finished and of failed runs, several times a second. */
        void at(int ended, int failed);

        /** Receives each finished run, in the order of the seeds. Returns false if the run was skipped, so that its violation is not a failure. */
        default boolean ended(Sim run) {
            return true;
        }

        /** Returns whether the batch should stop after the run that {@link #ended} has just received. */
        default boolean hasEnough() {
            return false;
        }
    }

    private Batch(IntFunction<Sim> play, long[] seeds, Duration hang, Listener listener) {
        checkArgument(seeds.length > 0, "a batch needs at least one seed");
        this.play = play;
        this.seeds = seeds.clone();
        this.hang = hang;
        this.listener = listener;
        hashes = new long[seeds.length];
    }

    /**
     * Runs all seeds, and then the first seed again to check that it is deterministic.
     *
     * @param threads the number of concurrent runs
     * @param hang the real time after which a run fails and ends the batch; time spent waiting for a processor does not count. A spinning thread
     *     of a machine is reported and terminated, but a spinning test method cannot be stopped.
     */
    public static BatchReport run(Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang) {
        return run(simulation, seeds, budget, threads, hang, (ended, failed) -> {});
    }

    /** Like {@link #run(Simulation, long[], Budget, int, Duration)}, with a listener. */
    public static BatchReport run(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        Batch batch =
                new Batch(index -> Sim.play(simulation, seeds[index], budget, new Trace()), seeds, hang, listener);
        batch.run(threads);
        batch.repeatFirst();
        return batch.report();
    }

    /** Runs each seed at most once, with a trace from which a {@link Fingerprint} can be taken. The caller checks determinism. */
    public static BatchReport runEach(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        IntFunction<Sim> play =
                index -> Sim.play(simulation, seeds[index], budget, Trace.withCheckpoints(Fingerprint.EVERY));
        return new Batch(play, seeds, hang, listener).run(threads);
    }

    /** Runs each branch at most once, with a trace that has checkpoints and signals. */
    @Internal
    public static BatchReport runBranches(
            Simulation simulation,
            List<Branch> branches,
            Budget budget,
            int threads,
            Duration hang,
            Listener listener) {
        long[] seeds =
                branches.stream().mapToLong(branch -> branch.given().seed()).toArray();
        IntFunction<Sim> play = index -> Sim.play(
                simulation,
                branches.get(index),
                budget,
                Trace.withCheckpoints(Fingerprint.EVERY).withSignals());
        return new Batch(play, seeds, hang, listener).run(threads);
    }

    /** Runs one seed once with the given trace, and ends the run if it hangs. */
    public static BatchReport runOnce(
            Simulation simulation, long seed, Budget budget, Trace trace, Duration hang, Listener listener) {
        return new Batch(any -> Sim.play(simulation, seed, budget, trace), new long[] {seed}, hang, listener).run(1);
    }

    /** Runs a plan once with the given trace, and ends the run if it hangs. */
    public static BatchReport runOnce(
            Simulation simulation, Plan plan, Budget budget, Trace trace, Duration hang, Listener listener) {
        long[] seed = {plan.seed()};
        return new Batch(any -> Sim.play(simulation, plan, budget, trace), seed, hang, listener).run(1);
    }

    private BatchReport run(int threads) {
        ParallelRuns.run(seeds.length, index -> play.apply((int) index), threads, hang, new Results());
        return report();
    }

    private void count(int index, Sim sim) {
        hashes[index] = sim.world().trace().hash();
        events += sim.world().steps();
        nanos += sim.world().now();
        checks.add(sim.checks().reached());
        buggify.add(sim.buggify().fired());
        faults.add(Maps.transformValues(sim.nemesis().effects(), Effect::felt));
        Violation violation = sim.violation();
        Throwable where = sim.checks().where();
        if (listener.ended(sim) && violation != null && where != null) {
            failures.put(index, new SeedFailure(sim.seed(), sim.world().trace().hashText(), violation, where));
        }
    }

    private void repeatFirst() {
        boolean hasHung =
                failures.values().stream().anyMatch(failure -> failure.hash().isEmpty());
        if (hasHung || failures.containsKey(0)) {
            return;
        }
        Trace again = play.apply(0).world().trace();
        if (again.hash() != hashes[0]) {
            String detail = String.format(
                    Locale.ROOT,
                    "two runs of the same seed have the hashes %016x and %s, so the simulation is not deterministic",
                    hashes[0],
                    again.hashText());
            failures.put(
                    0,
                    new SeedFailure(seeds[0], "", new Violation("Determinism", 0, detail), new AssertionError(detail)));
        }
    }

    private BatchReport report() {
        long hash = 0;
        for (long one : hashes) {
            hash = Mixer.fold(hash, one);
        }
        return new BatchReport(
                counted,
                List.copyOf(failures.values()),
                checks,
                buggify,
                faults,
                events,
                nanos,
                String.format(Locale.ROOT, "%016x", hash));
    }

    /** Counts the runs, and passes them on to the batch's listener. */
    private final class Results implements ParallelRuns.Listener<Sim> {
        @Override
        public boolean finished(long index, Sim sim) {
            counted++;
            count((int) index, sim);
            return counted < seeds.length && !listener.hasEnough();
        }

        @Override
        public void hung(long index, Throwable stack, @Nullable Sim late) {
            counted++;
            Throwable where =
                    late != null && late.checks().where() instanceof SpinningError spinning ? spinning : stack;
            String detail = "still running after " + hang.toSeconds() + " s of real time"
                    + (where instanceof SpinningError ? ": " + where.getMessage() : "");
            failures.put((int) index, new SeedFailure(seeds[(int) index], "", new Violation("Hang", 0, detail), where));
        }

        @Override
        public void poll() {
            listener.at(counted, failures.size());
        }
    }
}
