package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a run of a batch without keeping its simulation alive.
 *
 * @param plan null if the seed alone replays the run
 */
public record RunId(long seed, @Nullable Plan plan) {
    public static RunId of(RunResult run) {
        return new RunId(run.seed(), run.given());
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
