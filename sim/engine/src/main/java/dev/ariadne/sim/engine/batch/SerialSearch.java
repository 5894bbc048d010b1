package dev.ariadne.sim.engine.batch;

import com.google.common.base.Suppliers;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The search of an ordinary test: its seeds, followed by the thread schedules that a batch would add. The caller performs one run at a time. */
public final class SerialSearch {
    private final SmallTestSchedules smallTest;
    private final ThreadSchedules schedules;
    private final RunModifier runs;
    private final Search search;
    private final Supplier<Deadline> deadline;
    private final Set<Long> seedsLeft;

    /** Whether the deadline has passed, so that only the remaining seeds run. */
    private boolean isLate;

    /** @param deadline is called before the first additional run; its result ends those runs, but not the seeds */
    public SerialSearch(Runner runner, Options options, List<Long> seeds, Supplier<Deadline> deadline) {
        this.deadline = Suppliers.memoize(deadline::get);
        seedsLeft = new LinkedHashSet<>(seeds);
        smallTest = new SmallTestSchedules(!options.hasDeadline());
        SeedSupply supply = new SeedSupply(seeds);
        List<Scheduler.Source> sources = new ArrayList<>(List.of(new RandomFaults(supply, seeds.size(), 0)));
        boolean repeatsSeeds = options.get(SimOption.DATA_RACES).isEmpty();
        boolean isDense = options.isOn(SimOption.SWEEP, true) && options.isOn(SimOption.DENSE, true);
        schedules = new ThreadSchedules(supply, seeds.size(), isDense, repeatsSeeds);
        if (options.isOn(SimOption.DATA_RACES, true)) {
            sources.add(smallTest);
        }
        sources.add(schedules);
        runs = new RunModifier(
                new Scheduler(sources), new RunModifier.Settings(VariedRuns.Share.NONE, /* detectsRaces= */ true));
        search = new Search(runner, runs, runner.hang, (spec, run) -> true);
    }

    /** Returns the next run. Its result must be passed to {@link #ended}. */
    public Optional<RunSpec> next() {
        Optional<RunSpec> next = search.peek();
        isLate = isLate
                || (next.isPresent()
                        && isAdditional()
                        && !schedules.hasUndecidedFailure()
                        && deadline.get().hasPassed());
        return isLate ? seedsLeft.stream().findFirst().map(RunSpec::ofSeed) : next;
    }

    /** Returns whether the run that {@link #next} has returned is not one of the test's seeds. */
    public boolean isAdditional() {
        return !isLate && runs.sourceOfOldestRun().isAdditional();
    }

    public void ended(RunResult run) {
        if (!isAdditional()) {
            seedsLeft.remove(run.seed());
        }
        if (!isLate) {
            search.deliver(run);
        }
    }

    /** Adds to the results how complete the search has been. */
    public void reportTo(TestResults results) {
        results.addSchedules(smallTest);
    }
}
