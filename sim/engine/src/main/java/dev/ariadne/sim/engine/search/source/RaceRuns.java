package dev.ariadne.sim.engine.search.source;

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
    private int proposed;
    private int newFindings;

    /** Whether the first seed has raced only in a run that learned the effects itself. */
    private boolean owesFirstSeed;

    public RaceRuns(SeedSupply seeds) {
        this.seeds = seeds;
    }

    @Override
    public double weight() {
        return checksEffects && proposed == 0 ? FIRST : 1;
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
        int due = Math.min(seeds.all.size(), 1 + seeds.used() / SEEDS_PER_RUN + newFindings);
        if (checksEffects && proposed < due) {
            return Optional.of(RunSpec.withRaces(seeds.all.get(proposed++)));
        } else if (owesFirstSeed && !seeds.hasNext()) {
            // A later job begins with this run, so it could otherwise fail although nothing has changed.
            owesFirstSeed = false;
            return Optional.of(RunSpec.withRaces(seeds.all.get(0)));
        }
        return Optional.empty();
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        hasResult |= !(run instanceof Skipped);
        if (run instanceof Ended ended) {
            Simulator simulator = Simulator.of(ended.sim());
            checksEffects |= simulator.checksEffects();
            newFindings += spec.hasRaces() && !run.hasPassed() && !run.hasReturned() ? 1 : 0;
        }
    }

    /** Counts a run with races that has preceded the search. */
    public void precededBy(RunSpec spec, RunResult run) {
        proposed++;
        owesFirstSeed = run instanceof Ended && RunSpec.learnsBeforeRaces(run.plan());
        ended(spec, run);
    }

    /** Returns whether the test needs a run with races. */
    public boolean areNeeded() {
        return checksEffects;
    }
}
