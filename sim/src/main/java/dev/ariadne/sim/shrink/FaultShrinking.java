package dev.ariadne.sim.shrink;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import java.time.Duration;
import java.util.Objects;

/** Applies the shrinkers of faults in order, the cheapest first. */
public final class FaultShrinking {
    private FaultShrinking() {}

    public static Shrunk shrink(Runner runner, RunResult whole, Duration limit, int threads) {
        Variants variants = new Variants(runner, limit, Duration.ZERO);
        Shrunk shrunk = PlanShrinker.shrink(runner, whole, limit, threads);
        if (!runner.hasCompletePlans() && Objects.requireNonNull(whole.sim()).hasMachines()) {
            shrunk = AnchoredShrinker.improve(variants, whole, shrunk);
        }
        if (!runner.hasCompletePlans() && !limit.isZero() && whole.given() == null) {
            shrunk = SweepShrinker.improve(runner, shrunk.run(), limit).orElse(shrunk);
        }
        return resolveSteps(runner, shrunk);
    }

    /** The sweep's lines follow a role from machine to machine, which helps shrinking. A report needs the machines that they have hit. */
    private static Shrunk resolveSteps(Runner runner, Shrunk shrunk) {
        RunResult run = shrunk.run();
        Plan resolved = Objects.requireNonNull(run.sim()).nemesis().history().resolve(run.plan());
        RunResult same = resolved.equals(run.plan()) ? run : runner.run(run.seed(), resolved);
        return same.equals(run) || !same.isSameRun(run)
                ? shrunk
                : new Shrunk(same, shrunk.isMinimal(), shrunk.otherFailures(), shrunk.source());
    }
}
