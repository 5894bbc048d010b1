package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.BatchTally;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a simulation for a {@link Search}. */
public record SimRunner(Simulation simulation, Budget budget, Duration hang, Runnable sampler)
        implements Search.Runner<RunResult> {
    /** Runs a plan, or the seed if the plan is null, on a new thread. */
    public RunResult once(long seed, @Nullable Plan plan, Trace trace) {
        Strategy one = Strategy.of(List.of(plan == null ? Branch.ofSeed(seed) : Branch.replaying(plan)));
        List<RunResult> runs = new ArrayList<>();
        new Search<>(this, new Search.Limits(1)).run(one, () -> trace, (branch, run, group) -> runs.add(run));
        return new RunResult(seed, plan, trace, runs.get(0).sim(), runs.get(0).failure());
    }

    @Override
    public RunResult run(Branch branch, Trace trace) {
        Sim sim = Sim.play(simulation, branch, budget, trace);
        return RunResult.of(sim, branch.isOrdinary() ? null : sim.plan());
    }

    @Override
    public RunResult hung(Branch branch, Throwable where, @Nullable RunResult late) {
        long seed = branch.given().seed();
        SeedFailure failure = BatchTally.hang(seed, hang, where, late == null ? null : late.sim());
        return new RunResult(seed, branch.isOrdinary() ? null : branch.asPlan(), new Trace(), null, failure);
    }

    @Override
    public void poll() {
        sampler.run();
    }
}
