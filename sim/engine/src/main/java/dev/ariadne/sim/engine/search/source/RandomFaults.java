package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Optional;

/** Proposes the ordinary runs, whose seeds generate their faults. They find shallow bugs cheaply, and combine faults that the sweep does not. */
public final class RandomFaults implements Scheduler.Source {
    /** This many seeds precede the other sources, because a seed is the simplest way to replay a failure. */
    public static final int LEADING = 4;

    private final SeedSupply seeds;
    private final int exact;
    private long leading;

    /** @param exact the number of first seeds that must run exactly as they are, such as the regression seeds */
    public RandomFaults(SeedSupply seeds, int exact, int leading) {
        this.seeds = seeds;
        this.exact = exact;
        this.leading = leading;
    }

    @Override
    public double weight() {
        return seeds.used() < exact + leading ? FIRST : 1;
    }

    @Override
    public Optional<RunSpec> next() {
        if (!seeds.hasNext()) {
            return Optional.empty();
        }
        // The costs are still unknown, and the full load of a large service could use up a whole job.
        boolean isFirst = seeds.used() == exact && leading > 0;
        RunSpec run = RunSpec.ofSeed(seeds.take());
        return Optional.of(isFirst ? run.withLoad(RunSpec.Load.LIGHT_IF_COSTLY) : run);
    }

    /** If the first seed has needed a light load, further seeds with the full load would delay the sweep for minutes. */
    @Override
    public void ended(RunSpec spec, RunResult run) {
        if (run instanceof Ended && RunSpec.replaying(run.plan()).load() == RunSpec.Load.LIGHT) {
            leading = 0;
        }
    }
}
