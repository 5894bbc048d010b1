package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunSource;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation with many seeds in parallel. Each run has its own world, and results are counted in the order of the seeds, so the report does
 * not depend on the number of threads, even if the batch stops early.
 */
public final class Batch {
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

    private Batch() {}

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
        Runs runs = new Runs(simulation, budget, hang, listener);
        BatchReport report = runs.perform(specsOf(seeds), Trace::new, threads);
        if (runs.firstHash == null
                || report.failures().stream().anyMatch(failure -> failure.hash().isEmpty())) {
            return report;
        }
        String again = Sim.play(simulation, seeds[0], budget, new Trace())
                .world()
                .trace()
                .hashText();
        if (!again.equals(runs.firstHash)) {
            String detail = "two runs of the same seed have the hashes " + runs.firstHash + " and " + again
                    + ", so the simulation is not deterministic";
            runs.tally.failures.add(
                    0,
                    new SeedFailure(seeds[0], "", new Violation("Determinism", 0, detail), new AssertionError(detail)));
        }
        return runs.tally.report();
    }

    /** Runs each seed at most once, with a trace from which a {@link Fingerprint} can be taken. The caller checks determinism. */
    public static BatchReport runEach(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        return new Runs(simulation, budget, hang, listener)
                .perform(specsOf(seeds), () -> Trace.withCheckpoints(Fingerprint.EVERY), threads);
    }

    private static List<RunSpec> specsOf(long[] seeds) {
        checkArgument(seeds.length > 0, "a batch needs at least one seed");
        return LongStream.of(seeds).mapToObj(RunSpec::ofSeed).toList();
    }

    /** Connects a simulation and a listener to the {@link Search} that also runs the seeds of JUnit and of the command line. It writes no files. */
    private static final class Runs extends Runner {
        private final Simulation simulation;
        private final Budget budget;
        private final Listener listener;
        final BatchTally tally = new BatchTally();

        /** The trace hash of the first run, if it passed. */
        @Nullable
        String firstHash;

        Runs(Simulation simulation, Budget budget, Duration hang, Listener listener) {
            super(new OutputFolder(""), new ReplayLine(options -> "", Map.of()), hang);
            this.simulation = simulation;
            this.budget = budget;
            this.listener = listener;
        }

        BatchReport perform(List<RunSpec> specs, Supplier<Trace> traces, int threads) {
            new Search(this, RunSource.of(specs), hang, (spec, run) -> {
                        if (!(run instanceof Ended ended)) {
                            tally.add(null, run.failure());
                            return false;
                        }
                        Sim sim = ended.sim();
                        tally.add(sim, listener.ended(sim) ? RunResult.failureOf(sim) : null);
                        firstHash = tally.runs == 1 && tally.failures.isEmpty()
                                ? run.trace().hashText()
                                : firstHash;
                        return !listener.hasEnough();
                    })
                    .run(threads, traces);
            return tally.report();
        }

        @Override
        protected Ended play(RunSpec spec, Trace trace) {
            return RunResult.of(Simulator.play(simulation, spec, budget, trace), null);
        }

        @Override
        protected void poll() {
            listener.at(tally.runs, tally.failures.size());
        }
    }
}
