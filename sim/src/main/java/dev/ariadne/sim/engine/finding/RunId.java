package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a run of a batch without keeping its simulation alive.
 *
 * @param plan null if the seed alone replays the run
 */
public record RunId(long seed, @Nullable Plan plan) {
    /** A seed is easier to replay than a plan. */
    public static final Comparator<RunId> SIMPLEST_FIRST = Comparator.comparing((RunId run) -> run.plan != null)
            .thenComparing(RunId::isDense)
            .thenComparingLong(RunId::seed);

    public static RunId of(RunResult run) {
        return new RunId(run.seed(), run.given());
    }

    private boolean isDense() {
        return plan != null && RunSpec.replaying(plan).isDense();
    }

    public String name() {
        boolean isVaried = plan != null && !RunSpec.variationsUsedIn(plan).isEmpty();
        return (isDense() ? "dense run " : isVaried ? "varied run " : "seed ") + seed;
    }

    private SimOption option() {
        return plan == null ? SimOption.SEED : SimOption.PLAN;
    }

    /** Saves the plan if there is one. */
    private String value(Runner runner) {
        return plan == null ? Long.toString(seed) : runner.folder.save(plan);
    }

    /** Returns the option that replays the run. */
    public String argument(Runner runner) {
        return option() + "=" + value(runner);
    }

    public ReplayLine command(Runner runner) {
        return runner.replay.with(option(), value(runner));
    }
}
