package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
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

    private final BatchTally tally = new BatchTally();

    /** The trace hash of the first run, if it passed. */
    private @Nullable String firstHash;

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
        return batch.tally.report();
    }

    /** Runs each seed at most once, with a trace from which a {@link Fingerprint} can be taken. The caller checks determinism. */
    public static BatchReport runEach(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        IntFunction<Sim> play =
                index -> Sim.play(simulation, seeds[index], budget, Trace.withCheckpoints(Fingerprint.EVERY));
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
        return tally.report();
    }

    private void repeatFirst() {
        if (firstHash == null
                || tally.failures.stream().anyMatch(failure -> failure.hash().isEmpty())) {
            return;
        }
        String again = play.apply(0).world().trace().hashText();
        if (!again.equals(firstHash)) {
            String detail = "two runs of the same seed have the hashes " + firstHash + " and " + again
                    + ", so the simulation is not deterministic";
            tally.failures.add(
                    0,
                    new SeedFailure(seeds[0], "", new Violation("Determinism", 0, detail), new AssertionError(detail)));
        }
    }

    /** Counts the runs, and passes them on to the batch's listener. */
    private final class Results implements ParallelRuns.Listener<Sim> {
        @Override
        public boolean finished(long index, Sim sim) {
            String hash = sim.world().trace().hashText();
            Violation violation = sim.violation();
            Throwable where = sim.checks().where();
            SeedFailure failure = listener.ended(sim) && violation != null && where != null
                    ? new SeedFailure(sim.seed(), hash, violation, where)
                    : null;
            tally.add(sim, failure);
            firstHash = index == 0 && failure == null ? hash : firstHash;
            return tally.runs < seeds.length && !listener.hasEnough();
        }

        @Override
        public void hung(long index, Throwable stack, @Nullable Sim late) {
            tally.add(null, BatchTally.hang(seeds[(int) index], hang, stack, late));
        }

        @Override
        public void poll() {
            listener.at(tally.runs, tally.failures.size());
        }
    }
}
