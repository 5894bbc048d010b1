package dev.ariadne.sim.engine.search;

import com.google.common.collect.Multimaps;
import dev.ariadne.sim.engine.search.TrialFinder.Applied;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.RunSpec.Load;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Tries each requested fault at each step of a program. The {@linkplain dev.ariadne.sim.engine.search package's note} explains the algorithm. */
public final class Sweep {
    /** A smaller batch has only random seeds. */
    public static final int SEEDS_MIN = 8;

    /** All runs use one seed after this many runs have missed their steps, if they are also more than one in {@link #MISSES_ONE_IN}. */
    private static final int MISSES_MIN = 2;

    private static final int MISSES_ONE_IN = 3;

    private final long firstSeed;
    private final int shard;
    private final int shards;
    private final Draws draws;
    private final @Nullable BiPredicate<Step, String> selection;
    private final SweepProgress progress;
    private final SweepCoverage coverage;
    private final StageCounts stages;
    private final MixedRuns mixed;
    private final List<Running> running = new ArrayList<>();

    /** The position of each group of trials, which decides its shard. */
    private final Map<Trial.Group, Integer> groups = new LinkedHashMap<>();

    /** The trials that have missed their steps in a shared run. After a second miss, a trial gets a run of its own. */
    private final Set<Trial> missedOnce = new LinkedHashSet<>();

    /** The load of the runs. The first run without faults decides it. */
    private Load load = Load.LIGHT_IF_COSTLY;

    /** The costs and the number of fault windows in the run without faults. */
    private Costs costs = Costs.UNKNOWN;

    private int windows;
    private int turn;

    private TrialQueue queue = new TrialQueue();
    private @Nullable TrialFinder finder;
    private Round round = Round.FIRST;

    /** The seed of this round's run without faults. */
    private long calmSeed;

    /** The numbers of runs with another seed than {@link #calmSeed} that have injected a fault, and that have missed all their steps. */
    private int hits;

    private int misses;
    private boolean hasRunTrials;
    private boolean hasTriedAll;

    /** The trials of the run from which the finder is learning. */
    private List<Trial> causes = List.of();

    /** @param shared null for the run without faults */
    private record Running(RunSpec spec, @Nullable TrialRun shared) {
        List<Trial> trials() {
            return shared == null ? List.of() : shared.trials();
        }
    }

    /**
     * @param firstSeed the first seed of all shards, whose steps they divide
     * @param shard counted from 0
     * @param progress orders the first round, and records its results
     */
    public Sweep(long firstSeed, int shard, int shards, SweepProgress progress) {
        this(firstSeed, shard, shards, progress, null);
    }

    public Sweep(long firstSeed, int shard, int shards) {
        this(firstSeed, shard, shards, SweepProgress.none());
    }

    /**
     * Returns a sweep in which each run repeats the run without faults and adds one fault.
     *
     * @param selection receives a step and the name of a fault, and returns whether to try that fault
     */
    public static Sweep ofSingleFaults(long seed, BiPredicate<Step, String> selection) {
        return new Sweep(seed, 0, 1, SweepProgress.none(), selection);
    }

    private Sweep(
            long firstSeed,
            int shard,
            int shards,
            SweepProgress progress,
            @Nullable BiPredicate<Step, String> selection) {
        this.progress = progress;
        stages = new StageCounts(progress);
        coverage = new SweepCoverage(progress);
        mixed = new MixedRuns(progress.isResumed());
        this.selection = selection;
        this.firstSeed = firstSeed;
        this.shard = shard;
        this.shards = shards;
        draws = Draws.of(firstSeed, "sweep", shard);
        // Short jobs would never reach the restarts of the first stage if each began with the other faults.
        turn = progress.isResumed() ? 1 : 0;
    }

    /** Returns whether the first stage has trials that have not started. */
    public boolean isInFirstStage() {
        return finder == null || awaitsFirstSteps() || (!round.isRandom() && queue.hasFirstStage());
    }

    /** Returns whether the run that records the steps of the first round is in progress. */
    public boolean awaitsFirstSteps() {
        return !round.isRandom() && running.stream().anyMatch(each -> each.shared == null);
    }

    /** Returns the next run, or nothing if it depends on runs that have not ended. */
    public Optional<RunSpec> next(long seed) {
        if (queue.size() > 0) {
            return Optional.of(nextWithFaults(seed));
        } else if (!running.isEmpty()) {
            return Optional.empty();
        }
        queue = new TrialQueue();
        groups.clear();
        missedOnce.clear();
        round = finder == null ? Round.FIRST : round.next();
        calmSeed = finder == null ? firstSeed : seed;
        finder = new TrialFinder(this::add, round, draws);
        RunSpec calm = specOf(calmSeed, Script.EMPTY, /* extendsWindow= */ false);
        running.add(new Running(calm, null));
        return Optional.of(calm);
    }

    private RunSpec nextWithFaults(long seed) {
        long usual = usesCalmSeed() ? calmSeed : seed;
        TrialRun next = queue.propose(round, draws, new Series(costs, windows - 1), turn++ % 2 == 0);
        // A series already mixes the kinds of faults.
        Optional<Script> mix = next instanceof Pack && selection == null ? mixed.next(seed) : Optional.empty();
        if (mix.isPresent()) {
            return specOf(usual, mix.get(), /* extendsWindow= */ false);
        }
        queue.take(next);
        Trial.Exact exact = next.trials().get(0).repeatedRun();
        RunSpec spec = specOf(
                exact == null ? usual : exact.seed(),
                next.script(),
                next instanceof Series series && series.extendsWindow());
        running.add(new Running(spec, next));
        return spec;
    }

    private RunSpec specOf(long seed, Script script, boolean extendsWindow) {
        RunSpec run = RunSpec.swept(seed, script).withLoad(load);
        return extendsWindow ? run.extendingWindow(windows) : run;
    }

    /** Returns whether the seeds differ so much, for example in their settings, that other seeds often miss the recorded steps. */
    private boolean usesCalmSeed() {
        return misses >= MISSES_MIN && misses * MISSES_ONE_IN > hits + misses;
    }

    private void add(Trial trial) {
        coverage.found(trial);
        Trial.Group group = trial.group();
        Trial.Goal goal = trial.goal();
        if (selection != null) {
            if (goal != null && !group.followsFault() && selection.test(goal.step(), goal.label())) {
                plan(trial.repeatedExactly());
            }
            return;
        }
        // Only this shard knows the steps that its faults reach.
        if (group.followsFault() || groups.computeIfAbsent(group, any -> groups.size()) % shards == shard) {
            plan(trial);
        }
    }

    private void plan(Trial trial) {
        queue.add(trial, orderOf(trial));
        coverage.planned(trial);
        if (!round.isRandom()) {
            stages.planned(trial, causes);
            mixed.planned(trial);
        }
    }

    private int orderOf(Trial trial) {
        int order = round.isRandom() ? SweepProgress.UNTRIED : progress.orderOf(trial);
        return stages.leadsToOpenTrials(trial) ? Math.min(order, SweepProgress.UNTRIED) : order;
    }

    /** Receives every run of the batch, including those that the sweep has not chosen. */
    public void ended(RunSpec spec, Survey run) {
        Running own = running.stream()
                .filter(each -> each.spec.equals(spec))
                .findFirst()
                .orElse(null);
        coverage.add(run);
        if (spec.isSwept()) {
            coverage.addOwnRun(run);
        }
        if (own == null || finder == null) {
            return;
        }
        running.remove(own);
        if (own.shared != null) {
            ended(spec.seed(), own.shared, run, finder);
        } else if (run.hasPassed()) {
            calmRunPassed(spec.seed(), run, finder);
        }
        hasRunTrials |= !own.trials().isEmpty();
        hasTriedAll |= !own.trials().isEmpty() && queue.size() == 0 && running.isEmpty();
    }

    private void calmRunPassed(long seed, Survey run, TrialFinder trials) {
        costs = run.costs();
        windows = run.faults().windows().size();
        load = costs.hasLightLoad() ? Load.LIGHT : Load.FULL;
        if (!round.isRandom()) {
            if (costs.hasLightLoad() && costs.affordsDefaultLoad()) {
                // The default load may reach more steps, so the sweep records them again.
                load = Load.FULL;
                finder = null;
                return;
            }
            progress.seen(run.schedule().steps().visits().stream()
                    .map(StepVisits::step)
                    .toList());
        }
        trials.learnFromCalmRun(seed, run);
    }

    private void tried(Trial trial, Survey run) {
        coverage.tried(trial, run.hasPassed());
        if (!round.isRandom()) {
            stages.tried(trial);
            progress.tried(trial, run.hasPassed());
        }
    }

    private void ended(long seed, TrialRun shared, Survey run, TrialFinder trials) {
        List<Applied> applied = shared.applied(run);
        causes = applied.stream().map(Applied::trial).toList();
        for (Trial trial : shared.trials()) {
            if (causes.contains(trial)) {
                tried(trial, run);
            } else if (shared.excuses(trial, missedOnce.add(trial), run)) {
                queue.putBack(trial, orderOf(trial));
            } else if (trial.repeatedRun() == null && trial.exact() != null) {
                queue.putBack(trial.repeatedExactly(), orderOf(trial));
            } else if (!round.isRandom()) {
                stages.missed(trial);
                progress.missed(trial);
            }
        }
        if (seed != calmSeed && !shared.trials().get(0).group().isAlone()) {
            hits += applied.isEmpty() ? 0 : 1;
            misses += applied.isEmpty() ? 1 : 0;
        }
        Multimaps.asMap(Multimaps.index(
                        run.hasPassed() ? applied : List.<Applied>of(),
                        each -> each.trial().group().phase()))
                .forEach((phase, begun) -> {
                    if (shared instanceof Series) {
                        trials.learnFromSeries(phase, begun, run);
                    } else {
                        trials.learnFromFaults(phase, seed, shared.script(), begun, run);
                    }
                });
    }

    /** Returns whether the current round has further runs. */
    public boolean hasTrialsLeft() {
        return queue.size() > 0;
    }

    /** Returns whether the sweep has trials or is still recording its first steps, and no run with a trial has ended. */
    public boolean awaitsFirstTrials() {
        return !hasRunTrials && (!round.isRandom() || stages.hasTrials());
    }

    /** Returns whether a round is complete. */
    public boolean hasTriedAll() {
        return hasTriedAll;
    }

    /** @param runs the number of runs in the batch, including the random seeds */
    public SweepCoverage.Report report(long runs) {
        int left = queue.size()
                + running.stream().mapToInt(each -> each.trials().size()).sum();
        boolean isComplete = hasTriedAll;
        if (progress.continuesSameCode() && !round.isRandom()) {
            left = stages.openTrials().size();
            isComplete |= left == 0 && stages.hasTrials();
        }
        return coverage.report(runs, isComplete ? 0 : left, isComplete, stages.report(isComplete));
    }

    /** Adds the coverage to the progress, after the last of the given number of runs. */
    public void save(long runs) {
        stages.save();
        coverage.save(runs);
    }
}
