package dev.ariadne.sim.engine.search;

import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.search.StageCounts.StageReport;
import dev.ariadne.sim.engine.search.SweepProgress.Age;
import dev.ariadne.sim.machine.Inventory;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.schedule.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Adds up the tried and untried faults of a batch with a {@link Sweep}, together with the earlier jobs that have run the same code. */
public final class SweepCoverage {
    private final SweepProgress progress;
    private final Map<String, StepReport> steps = new LinkedHashMap<>();
    private final CodeCoverage code = new CodeCoverage();
    private final OmittedSteps omitted = new OmittedSteps();
    private final Set<String> requestedKinds = new TreeSet<>();
    private final Set<String> sweptKinds = new TreeSet<>();
    private final Set<String> servers = new TreeSet<>();
    private final Set<String> victims = new TreeSet<>();
    private final Set<String> machinesWithSteps = new TreeSet<>();
    private boolean hasBegun;
    private long longestOutage;
    private int runs;
    private int trials;

    /**
     * The names of the faults that have begun at a step, and of the other faults that suit it.
     *
     * @param resumed those tried faults that only earlier jobs have tried
     * @param onEarlierCode those untried faults that have passed before the code changed
     */
    public record StepReport(
            Step step,
            SortedSet<String> tried,
            SortedSet<String> resumed,
            SortedSet<String> untried,
            SortedSet<String> onEarlierCode) {}

    /** A wait in the user's code whose time never ran out. */
    public record UnexpiredTimeout(StackTraceElement line, long nanos) {}

    /**
     * The coverage of a batch.
     *
     * @param runs the runs that the sweep has chosen in this job
     * @param earlierRuns the runs that it has chosen in earlier jobs with the same code
     * @param hasBegun whether a run without faults has passed in this job, and has thus shown the steps
     * @param runsLeft an estimate of the further runs, including random seeds, after which the first round would be complete
     * @param serversWithoutSteps the targets of faults whose sends and file changes the sweep has not seen
     * @param longestOutage in nanoseconds
     * @param unusedHandlers the catch clauses of the user's code that never ran on a machine
     * @param randomKinds the requested kinds of faults that only the random seeds inject
     */
    public record Report(
            int runs,
            long earlierRuns,
            boolean hasBegun,
            boolean isComplete,
            long runsLeft,
            List<StageReport> stages,
            List<StepReport> steps,
            List<OmittedSteps.Omitted> omittedSteps,
            List<String> sparedServers,
            List<String> serversWithoutSteps,
            long longestOutage,
            List<UnexpiredTimeout> unexpiredTimeouts,
            List<StackTraceElement> unusedHandlers,
            List<String> randomKinds) {}

    SweepCoverage(SweepProgress progress) {
        this.progress = progress;
    }

    /** Receives each trial, including those of other shards. */
    void found(Trial trial) {
        trial.lines().forEach(line -> sweptKinds.add(line.kind()));
        Trial.Goal goal = trial.goal();
        if (goal != null) {
            omitted.planned(goal.step());
        }
    }

    void planned(Trial trial) {
        Trial.Goal goal = trial.goal();
        if (goal != null) {
            addUntried(goal);
        }
    }

    private void addUntried(Trial.Goal goal) {
        if (!reportOf(goal).tried.contains(goal.label())) {
            reportOf(goal).untried.add(goal.label());
        }
    }

    void tried(Trial trial, boolean hasPassed) {
        trials++;
        Trial.Goal goal = trial.goal();
        if (goal != null) {
            reportOf(goal).untried.remove(goal.label());
            reportOf(goal).tried.add(goal.label());
            progress.reached(goal, hasPassed);
        }
    }

    private StepReport reportOf(Trial.Goal goal) {
        return steps.computeIfAbsent(
                goal.step().id(),
                any -> new StepReport(goal.step(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>()));
    }

    /** Adds a run that the sweep has chosen. Only such a run records its steps. */
    void addOwnRun(Survey run) {
        runs++;
        hasBegun |= run.hasPassed();
        omitted.add(run);
        Inventory inventory = run.inventory();
        run.schedule().steps().visits().forEach(visits -> machinesWithSteps.add(inventory.nameOf(visits.machine())));
        for (Window window : run.faults().windows()) {
            window.space().servers().forEach(server -> servers.add(inventory.nameOf(server)));
            window.space().victims().forEach(victim -> victims.add(inventory.nameOf(victim)));
        }
    }

    /** Adds any run of the batch, including one with random faults. */
    void add(Survey run) {
        longestOutage = Math.max(longestOutage, run.faults().longestOutage(run.end()));
        run.faults()
                .windows()
                .forEach(window -> requestedKinds.addAll(window.space().kinds()));
        code.add(run);
    }

    /** Adds the results of the earlier jobs. This happens last, because any run can reveal that the code has changed. */
    private void restore() {
        SavedTables tables = progress.inherited();
        code.restore(tables);
        omitted.restore(tables);
        longestOutage = Math.max(longestOutage, tables.number("outage"));
        tables.rows("kind").forEach(sweptKinds::addAll);
        for (List<String> row : tables.rows("step")) {
            Step step = SavedTables.stepOf(row.get(0));
            omitted.planned(step);
            row.stream().skip(1).forEach(label -> addUntried(new Trial.Goal(step, label)));
        }
        for (StepReport step : steps.values()) {
            for (String label : step.untried) {
                Age age = progress.ageOf(SweepProgress.keyOf(new Trial.Goal(step.step, label)));
                if (age != Age.NEVER) {
                    (age == Age.THIS_CODE ? step.resumed : step.onEarlierCode).add(label);
                }
            }
            step.tried.addAll(step.resumed);
            step.untried.removeAll(step.tried);
        }
    }

    void save(long allRuns) {
        restore();
        SavedTables earlier = progress.inherited();
        SavedTables tables = progress.tables();
        code.save(tables);
        omitted.save(tables);
        tables.add("outage", List.of(longestOutage));
        tables.add("runs", List.of(runs + earlier.number("runs")));
        tables.add("seeds", List.of(allRuns + earlier.number("seeds")));
        tables.add("trials", List.of(trials + earlier.number("trials")));
        sweptKinds.forEach(kind -> tables.add("kind", List.of(kind)));
        for (StepReport step : steps.values()) {
            tables.add(
                    "step",
                    Stream.concat(
                                    Stream.of(SavedTables.fieldOf(step.step)),
                                    Sets.union(step.tried, step.untried).stream())
                            .toList());
        }
    }

    Report report(long allRuns, int trialsLeft, boolean isComplete, List<StageReport> stages) {
        restore();
        SavedTables earlier = progress.inherited();
        long allTrials = trials + earlier.number("trials");
        double runsPerTrial = allTrials == 0 ? 1 : (double) (allRuns + earlier.number("seeds")) / allTrials;
        return new Report(
                runs,
                earlier.number("runs"),
                hasBegun,
                isComplete,
                (long) Math.ceil(trialsLeft * runsPerTrial),
                stages,
                List.copyOf(steps.values()),
                omitted.report(),
                List.copyOf(Sets.difference(servers, victims)),
                List.copyOf(Sets.difference(Sets.intersection(servers, victims), machinesWithSteps)),
                longestOutage,
                code.unexpiredTimeouts(),
                code.unusedHandlers(),
                List.copyOf(Sets.difference(requestedKinds, sweptKinds)));
    }
}
