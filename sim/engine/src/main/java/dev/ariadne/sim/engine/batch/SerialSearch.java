package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.search.source.RandomFaults;
import dev.ariadne.sim.engine.search.source.RunModifier;
import dev.ariadne.sim.engine.search.source.Scheduler;
import dev.ariadne.sim.engine.search.source.SeedSupply;
import dev.ariadne.sim.engine.search.source.SmallTestSchedules;
import dev.ariadne.sim.engine.search.source.ThreadSchedules;
import dev.ariadne.sim.engine.search.source.VariedRuns;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The search of an ordinary test: its seeds, followed by the thread schedules that a batch would add. The caller performs one run at a time. */
public final class SerialSearch {
    private final SmallTestSchedules smallTest = new SmallTestSchedules(/* addsSeeds= */ true);
    private final RunModifier runs;
    private final Search search;
    private final Deadline deadline;
    private boolean isCutShort;

    /** @param deadline ends the additional runs, but not the seeds */
    public SerialSearch(Runner runner, Options options, List<Long> seeds, Deadline deadline) {
        this.deadline = deadline;
        SeedSupply supply = new SeedSupply(seeds);
        List<Scheduler.Source> sources = new ArrayList<>(List.of(new RandomFaults(supply, seeds.size(), 0)));
        if (options.isOn(SimOption.DATA_RACES, true)) {
            boolean repeatsSeeds = options.get(SimOption.DATA_RACES).isEmpty();
            sources.add(smallTest);
            sources.add(new ThreadSchedules(supply, seeds.size(), /* allowsDenseRuns= */ false, repeatsSeeds));
        }
        runs = new RunModifier(
                new Scheduler(sources), new RunModifier.Settings(VariedRuns.Share.NONE, /* detectsRaces= */ true));
        search = new Search(runner, runs, runner.hang, (spec, run) -> true);
    }

    /** Returns the next run. Its result must be passed to {@link #ended}. */
    public Optional<RunSpec> next() {
        Optional<RunSpec> next = search.peek();
        isCutShort = next.isPresent() && isAdditional() && deadline.hasPassed();
        return isCutShort ? Optional.empty() : next;
    }

    /** Returns whether the run that {@link #next} has returned is not one of the test's seeds. */
    public boolean isAdditional() {
        return runs.sourceOfOldestRun().isAdditional();
    }

    public void ended(RunResult run) {
        search.deliver(run);
    }

    /** Names the schedules that the search has omitted. */
    public void addOmissionsTo(NotChecked notChecked) {
        if (isCutShort) {
            notChecked.addOmission("Some thread schedules did not run, because the time limit was reached.");
        } else if (smallTest.isTooLarge()) {
            notChecked.addOmission("The test is too large for a search of its thread schedules. A seedCount of "
                    + ThreadSchedules.SEEDS_PER_DATA_RACE_RUN + " or more adds some.");
        }
    }
}
