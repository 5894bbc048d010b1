package dev.ariadne.sim.engine.search.source;

import com.google.common.primitives.Ints;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Optional;

/** Proposes the runs in which the requests for one entity race, once a run has shown that the test checks its effects. */
public final class RaceRuns implements Scheduler.Source {
    /** Each such run tries every race in several orders, so few runs suffice. */
    private static final int SEEDS_PER_RUN = 8;

    private final SeedSupply seeds;
    private boolean hasResult;
    private boolean checksEffects;
    private boolean followsFirstRun;
    private int proposed;
    private int newFindings;

    public RaceRuns(SeedSupply seeds) {
        this.seeds = seeds;
    }

    @Override
    public double weight() {
        return checksEffects && proposed == 0 && !followsFirstRun ? FIRST : 1;
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public boolean learns() {
        return !hasResult || checksEffects;
    }

    @Override
    public Optional<RunSpec> next() {
        // A finding can hide another one in the same requests.
        int due = (followsFirstRun ? 0 : 1) + seeds.used() / SEEDS_PER_RUN + newFindings;
        return checksEffects && proposed < Ints.constrainToRange(due, seeds.hasNext() ? 0 : 1, seeds.all.size())
                ? Optional.of(RunSpec.withRaces(seeds.all.get(proposed++)))
                : Optional.empty();
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        hasResult |= !(run instanceof Skipped);
        if (run instanceof Ended ended) {
            Simulator simulator = Simulator.of(ended.sim());
            checksEffects |= simulator.checksEffects();
            newFindings += spec.hasRaces()
                            && !run.hasPassed()
                            && !simulator.alarms().verdict().hasOnlyKnownFindings()
                    ? 1
                    : 0;
        }
    }

    /** Postpones the runs of this source, because the test's first run has had races, in this job or in an earlier one. */
    public void followFirstRun() {
        followsFirstRun = true;
        hasResult = true;
        checksEffects = true;
    }

    /** Returns whether the test needs a run with races. */
    public boolean areNeeded() {
        return checksEffects;
    }
}
