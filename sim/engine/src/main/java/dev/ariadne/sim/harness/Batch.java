package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation with many seeds in parallel. Each run has its own world, and results are counted in the order of the seeds, so the report does
 * not depend on the number of threads, even if the batch stops early.
 */
public final class Batch {
    private Batch() {}

    /**
     * Runs all seeds, and then the first seed again to check that it is deterministic.
     *
     * @param threads the number of concurrent runs
     * @param hang the real time after which a run fails and ends the batch; time spent waiting for a processor does not count. A spinning thread
     *     of a machine is reported and terminated, but a spinning test method cannot be stopped.
     */
    public static BatchReport run(Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang) {
        checkArgument(seeds.length > 0, "a batch needs at least one seed");
        Runs runs = new Runs(simulation, budget, hang);
        Search.ofSeeds(runs, Longs.asList(seeds), threads, runs::add);
        BatchReport report = runs.tally.report();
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

    /** Connects a simulation to the {@link Search} that also runs the seeds of JUnit and of the command line. It writes no files. */
    private static final class Runs extends Runner {
        private final Simulation simulation;
        private final Budget budget;

        final BatchTally tally = new BatchTally();

        /** The trace hash of the first run, if it passed. */
        @Nullable
        String firstHash;

        Runs(Simulation simulation, Budget budget, Duration hang) {
            super(new OutputFolder(""), new ReplayLine(options -> "", Map.of()), hang);
            this.simulation = simulation;
            this.budget = budget;
        }

        boolean add(RunResult run) {
            if (run instanceof Ended ended) {
                tally.add(ended.sim(), RunResult.failureOf(ended.sim()));
                firstHash = tally.runs == 1 && tally.failures.isEmpty()
                        ? run.trace().hashText()
                        : firstHash;
            } else {
                tally.add(null, run.failure());
            }
            return true;
        }

        @Override
        protected Ended play(RunSpec spec, Trace trace) {
            return RunResult.of(Simulator.play(simulation, spec, budget, trace), null);
        }
    }
}
