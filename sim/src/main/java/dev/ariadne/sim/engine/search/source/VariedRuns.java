package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.world.Variations;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Decides which runs have {@linkplain Variations variations}.
 *
 * <p>A failure that needs a variation only warns unless the test is strict. A variation also changes the timing of its run, so no single repetition
 * shows whether a failure needs it. If the seeds of an ordinary test had variations, a rare bug could therefore become a warning. Such a test gets a few
 * additional runs instead. A strict test fails in both cases, so about half of the runs of its search have variations.
 */
public final class VariedRuns implements Scheduler.Source {
    /** A batch repeats one in this many seeds with variations. A smaller batch repeats none. */
    private static final int SEEDS_PER_REPETITION = 10;

    private static final int REPETITIONS_MIN = 2;

    private final SeedSupply seeds;
    private final boolean isOn;
    private final boolean variesSearch;
    private final Queue<RunSpec> controls = new ArrayDeque<>();

    /** Whether each seed of the sweep is varied. The sweep uses a seed again to repeat its run exactly. */
    private final Map<Long, Boolean> sweptSeeds = new TreeMap<>();

    private boolean repeatsSeeds;
    private boolean hasResult;
    private boolean hasMachines;
    private boolean hasVariedResult;
    private int repetitions;
    private int sweepRuns;
    private int randomRuns;
    private int denseRuns;

    /** @param variesSearch whether the test is strict, and its seeds need not run exactly as they are */
    public VariedRuns(SeedSupply seeds, long seedsOfAllShards, boolean isOn, boolean variesSearch) {
        this.seeds = seeds;
        this.isOn = isOn;
        this.variesSearch = variesSearch;
        repeatsSeeds = isOn && !variesSearch && seedsOfAllShards >= SEEDS_PER_REPETITION;
    }

    /** Adds variations to a run of another source, if it is due. The runs that record the steps for the sweep stay regular. */
    public RunSpec vary(RunSpec run) {
        if (!isOn || !hasMachines) {
            return run;
        } else if (run.isDense()) {
            return denseRuns++ % 3 == 1 ? run.varied() : run; // the styles of dense runs have the periods 2 and 4
        }
        if (run.branch() instanceof Branch.Swept swept) {
            boolean isVaried = variesSearch
                    && sweptSeeds.computeIfAbsent(
                            run.seed(), seed -> swept.script().size() > 0 && sweepRuns++ % 2 == 0);
            return isVaried ? run.varied() : run;
        }
        // Only random runs generate the faults that a variation adds, and the leading ones are regular.
        return variesSearch && run.branch() instanceof Branch.Fresh && randomRuns++ % 4 != 3 ? run.varied() : run;
    }

    /** Returns whether a complete search would have varied runs, but none has ended so far. */
    public boolean areLacking() {
        return isOn && hasMachines && (repeatsSeeds || variesSearch) && !hasVariedResult;
    }

    @Override
    public double weight() {
        return 1;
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
        if (controls.isEmpty() && repeatsSeeds && hasMachines && repetitions < Math.min(due, seeds.all.size())) {
            return Optional.of(RunSpec.ofSeed(seeds.all.get(repetitions++)).varied());
        }
        return Optional.ofNullable(controls.poll());
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        hasResult |= !(run instanceof Skipped);
        if (!(run instanceof Ended ended)) {
            repeatsSeeds = false; // each further run could take the whole time limit too
            return;
        }
        hasVariedResult |= spec.isVaried();
        hasMachines |= ended.sim().hasMachines();
        // The sweep may have taken this seed. If its regular run fails too, the failure is more than a warning.
        if (repeatsSeeds && run instanceof Failed && spec.branch() instanceof Branch.Fresh && spec.isVaried()) {
            controls.add(RunSpec.ofSeed(run.seed()));
        }
    }
}
