package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.DenseStyle;
import java.util.Optional;

/** Proposes the runs that search the thread schedules: the dense runs of a workload, and further seeds with switch points at plain fields. */
public final class ThreadSchedules implements Scheduler.Source {
    /** A batch adds one seed to this many in order to search for data races. A smaller batch adds none. */
    public static final int SEEDS_PER_DATA_RACE_RUN = 10;

    private static final int DATA_RACE_RUNS_MIN = 3;

    /** After the first of those seeds, they get this much {@linkplain Simulator#work work}, which takes a few CPU-seconds, and a share of all work. */
    private static final long DATA_RACE_WORK_MIN = 10_000_000;

    private static final int DATA_RACE_WORK_ONE_IN = 8;

    /** A search for data races makes a run about this much more expensive. */
    private static final int DATA_RACE_COST = 3;

    /** Every second dense run has stalls, and one in this many searches for data races, beginning with the third. */
    private static final int DATA_RACES_ONE_IN = 4;

    /** The first search for data races loads all classes again. It waits until the batch has done the work of this many boots, or has no seed left. */
    private static final int BOOTS_BEFORE_RELOADING = 60;

    private final SeedSupply seeds;
    private final long seedsOfAllShards;
    private final DensePace pace;
    private volatile boolean hasUndecidedFailure;
    private final boolean allowsDataRaces;
    private final boolean addsSeeds;
    private boolean allowsDenseRuns;
    private boolean mayHaveMachines = true;
    private boolean hasWorkload;
    private boolean hasFaults;
    private boolean hasConcurrentOwnCode;
    private int denseRuns;
    private int dataRaceRuns;
    private long work;
    private int endedRuns;
    private long boot;

    /** @param seedsOfAllShards decides whether the batch is large enough to add seeds */
    public ThreadSchedules(SeedSupply seeds, long seedsOfAllShards, boolean allowsDenseRuns, boolean allowsDataRaces) {
        this.seeds = seeds;
        this.seedsOfAllShards = seedsOfAllShards;
        pace = new DensePace(seeds.all);
        this.allowsDenseRuns = allowsDenseRuns;
        this.allowsDataRaces = allowsDataRaces;
        addsSeeds = allowsDataRaces && seedsOfAllShards >= SEEDS_PER_DATA_RACE_RUN;
    }

    @Override
    public double weight() {
        return pace.hasNext() ? FIRST : 2;
    }

    /** Returns whether a dense run has tolerated a failure that further runs may report. Any thread may call this method. */
    public boolean hasUndecidedFailure() {
        return hasUndecidedFailure;
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public boolean learns() {
        return mayHaveMachines && (allowsDenseRuns || addsSeeds);
    }

    @Override
    public Optional<RunSpec> next() {
        if (pace.hasNext()) {
            return Optional.of(pace.next());
        }
        int all = seeds.all.size();
        boolean mayReload = allowsDataRaces && (work >= BOOTS_BEFORE_RELOADING * boot || !seeds.hasNext());
        int due = Math.max(seeds.hasNext() ? 0 : DATA_RACE_RUNS_MIN, seeds.used() / SEEDS_PER_DATA_RACE_RUN);
        if (addsSeeds && hasConcurrentOwnCode && mayReload && dataRaceRuns < Math.min(due, all) && hasWorkLeft()) {
            // A seed beyond those of the batch has faults that no other run has tried.
            long seed = seeds.all.get(dataRaceRuns++) + (hasFaults ? seedsOfAllShards : 0);
            return Optional.of(RunSpec.ofSeed(seed).searchingDataRaces());
        } else if (!hasWorkload || !allowsDenseRuns || denseRuns >= (hasFaults ? all - all / 2 : all)) {
            return Optional.empty();
        }
        int index = denseRuns++;
        RunSpec run = pace.applyTo(
                RunSpec.dense(seeds.all.get(index), index % 2 == 0 ? DenseStyle.HOLDS : DenseStyle.STALLS));
        return Optional.of(mayReload && index % DATA_RACES_ONE_IN == 2 ? run.searchingDataRaces() : run);
    }

    /** The latest runs may not have ended, so the cost of each is estimated from the average run. */
    private boolean hasWorkLeft() {
        long used = (dataRaceRuns + 1L) * DATA_RACE_COST * (work / Math.max(1, endedRuns));
        return dataRaceRuns == 0 || used <= DATA_RACE_WORK_MIN + work / DATA_RACE_WORK_ONE_IN;
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        pace.ended(
                spec,
                Optional.of(run)
                        .filter(own -> spec.toleratesFailures() && own instanceof Ended)
                        .map(own -> RunSpec.replaying(own.plan()))
                        .filter(RunSpec::toleratesFailures));
        hasUndecidedFailure = pace.isUndecided();
        if (!(run instanceof Ended ended)) {
            allowsDenseRuns = false; // each further one could take the whole time limit too
            return;
        }
        Simulator simulator = Simulator.of(ended.sim());
        mayHaveMachines = hasConcurrentOwnCode
                || run instanceof Skipped
                || Simulator.of(ended.sim()).hasMachines();
        hasConcurrentOwnCode |= simulator.schedule().hasConcurrentOwnCode();
        work += simulator.work();
        endedRuns++;
        boot = simulator.costs().boot();
        hasFaults |= SweepRuns.suits(ended.sim());
        if (simulator.hasWorkloads()) {
            hasWorkload = true;
            allowsDenseRuns &= simulator.allowsDenseRuns();
        }
    }

    /** Returns whether the batch is large enough for additional runs. */
    public boolean addsSeeds() {
        return addsSeeds;
    }

    /** Returns whether the test needs a search for data races. */
    public boolean needsDataRaceRuns() {
        return addsSeeds && hasConcurrentOwnCode;
    }
}
