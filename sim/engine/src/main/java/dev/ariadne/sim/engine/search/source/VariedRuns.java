package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Variations;
import java.util.Optional;

/** Proposes a few additional runs with {@linkplain Variations variations}, for a search whose own seeds must run exactly as they are. */
public final class VariedRuns implements Scheduler.Source {
    /** A batch repeats one in this many seeds with variations. A smaller batch repeats none. */
    private static final int SEEDS_PER_REPETITION = 10;

    private static final int REPETITIONS_MIN = 2;

    /** How many runs of a search have variations. */
    public enum Share {
        NONE,
        /** The search repeats a few seeds with variations, and varies some of its dense runs. */
        FEW,
        /** About half of the runs of the search have variations, so it repeats no seed. */
        HALF
    }

    private final SeedSupply seeds;
    private final Share share;

    private boolean repeatsSeeds;
    private boolean hasResult;
    private boolean hasMachines;
    private int repetitions;

    public VariedRuns(SeedSupply seeds, long seedsOfAllShards, Share share) {
        this.seeds = seeds;
        this.share = share;
        repeatsSeeds = share == Share.FEW && seedsOfAllShards >= SEEDS_PER_REPETITION;
    }

    /** Returns whether a complete search would have varied runs. */
    public boolean areNeeded() {
        return hasMachines && (repeatsSeeds || share == Share.HALF);
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public boolean learns() {
        return repeatsSeeds && (!hasResult || hasMachines);
    }

    @Override
    public Optional<RunSpec> next() {
        int due = Math.max(seeds.hasNext() ? 0 : REPETITIONS_MIN, seeds.used() / SEEDS_PER_REPETITION);
        if (repeatsSeeds && hasMachines && repetitions < Math.min(due, seeds.all.size())) {
            return Optional.of(RunSpec.ofSeed(seeds.all.get(repetitions++)).varied());
        }
        return Optional.empty();
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        hasResult |= !(run instanceof Skipped);
        if (!(run instanceof Ended ended)) {
            repeatsSeeds = false; // each further run could take the whole time limit too
            return;
        }
        hasMachines |= Simulator.of(ended.sim()).hasMachines();
    }
}
