package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunSource;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.engine.search.source.SweepRuns;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a smaller plan with the same failure when a shrunk plan still has several faults. Some of those faults often only move the program
 * to the step that the last one hits, and the sweep can aim at that step directly. Without this shrinker, the incident {@code Catalogs} keeps four
 * faults instead of three.
 */
public final class SweepShrinker implements RunSource {
    private static final int RUNS_MAX = 60;

    private final Ended failed;
    private final Sweep sweep;
    private @Nullable Ended found;
    private int runs;
    private boolean isRunning;

    private SweepShrinker(Ended failed) {
        this.failed = failed;
        sweep = new Sweep(failed.seed(), 0, 1);
    }

    /** Returns a shrunk run that fails like the given one with fewer faults, if the sweep finds one within the budget. */
    public static Optional<Shrunk> improve(Variants variants, Ended failed) {
        int faults = failed.faultsBeforeFailure().size();
        if (faults < 2 || variants.isOver() || !SweepRuns.suits(failed.sim())) {
            return Optional.empty();
        }
        SweepShrinker search = new SweepShrinker(failed);
        RunBudget budget = variants.budget.share(80); // the rest is for shrinking the result
        new Search(variants.runner, search, variants.runner.hang, (spec, run) -> {
                    budget.charge(run, /* isTraced= */ false);
                    search.found = run instanceof Ended ended && variants.failsLike(run, failed) ? ended : null;
                    return search.found == null && !budget.isOver();
                })
                .run(1, () -> new Trace().withTimeouts());
        return Optional.ofNullable(search.found)
                .map(run -> PlanShrinker.shrink(variants, run, 1))
                .filter(shrunk -> shrunk.run().faultsBeforeFailure().size() < faults)
                .map(shrunk -> shrunk.from(Shrunk.Source.SWEEP));
    }

    @Override
    public Optional<RunSpec> next() {
        if (isRunning || runs++ >= RUNS_MAX || sweep.hasTriedAll()) {
            return Optional.empty();
        }
        isRunning = true;
        return sweep.next(failed.seed());
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        if (run instanceof Ended ended) {
            isRunning = false;
            sweep.ended(spec, ended.survey(run.hasPassed()));
        }
    }
}
