package dev.ariadne.sim.engine.search;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.engine.search.Trial.Group;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The trials that have not run yet. The first {@link Stage} gets all runs until it is complete. After that, every second run goes to the earliest
 * incomplete stage, and the others go to the best {@linkplain Ranks rank} of any stage, so that a large stage cannot use up the budget. The groups take
 * turns, so that a small budget tries each fault on each machine before it repeats one.
 */
final class TrialQueue {
    /** This many of a group's best trials are considered for each run. */
    private static final int CANDIDATES_MAX = 48;

    private final List<Waiting> waiting = new ArrayList<>();
    private final Set<List<Object>> taken = new LinkedHashSet<>();
    private final Multiset<Group> runs = LinkedHashMultiset.create();
    private final Multiset<String> runsOfFaults = LinkedHashMultiset.create();

    /** @param order takes precedence over the stage and the rank; see {@link SweepProgress#orderOf} */
    private record Waiting(Trial trial, int order) {}

    private int rank(Trial trial) {
        return trial.rank()
                + (trial.goal() != null && taken.contains(keyOf(trial)) ? Ranks.REPETITION : Ranks.NO_DELAY);
    }

    /** Each run delays its own group by one rank, and the other groups with the same fault by half a rank. */
    private int priority(Trial trial) {
        return 2 * rank(trial)
                + runs.count(trial.group())
                + runsOfFaults.count(trial.group().label());
    }

    private static List<Object> keyOf(Trial trial) {
        Trial.Goal goal = trial.goal();
        return goal == null ? List.of() : List.of(goal.step().id(), goal.label(), trial.span());
    }

    void add(Trial trial, int order) {
        waiting.add(new Waiting(trial, order));
    }

    /** Adds a trial again, because its fault has not begun. */
    void putBack(Trial trial, int order) {
        taken.remove(keyOf(trial));
        add(trial, order);
    }

    int size() {
        return waiting.size();
    }

    /** Returns whether a trial of the first stage is waiting that has not passed on this code. */
    boolean hasFirstStage() {
        return waiting.stream().anyMatch(TrialQueue::isOfFirstStage);
    }

    private static boolean isOfFirstStage(Waiting each) {
        return each.trial.stage() == Stage.EFFECTS && each.order <= SweepProgress.UNTRIED;
    }

    /**
     * Returns the trials for the next run, which stay in the queue until they are {@linkplain #take taken}. They form a series if that holds more trials
     * than a pack.
     *
     * @param series an empty series
     * @param prefersBriefFaults whether a series should have the faults that need no restart, even if a restart is more urgent
     */
    TrialRun propose(Round round, Draws draws, Series series, boolean prefersBriefFaults) {
        Comparator<Waiting> byOrder = Comparator.comparingInt(Waiting::order);
        Comparator<Waiting> byStage = byOrder.thenComparing(each -> each.trial.stage());
        boolean followsStages =
                runs.size() % 2 == 0 || Collections.min(waiting, byStage).trial.stage() == Stage.EFFECTS;
        Multiset<Group> sizes = LinkedHashMultiset.create(Lists.transform(waiting, each -> each.trial.group()));
        Comparator<Waiting> urgency = (followsStages ? byStage : byOrder)
                .thenComparingInt(each -> priority(each.trial))
                // More short faults fit into a run, and frequent steps are reached more reliably.
                .thenComparing(each -> each.trial.span()
                        > each.trial.group().phase().space().timing().gap())
                .thenComparingInt(each -> -sizes.count(each.trial.group()))
                .thenComparingInt(each -> -each.trial.times().size());
        Waiting best = Collections.min(waiting, urgency);
        Pack pack = new Pack(best.trial, trial -> start(trial, round, draws));
        if (round.sharesRuns()) {
            List<Waiting> due = waiting.stream()
                    .filter(each -> each.order <= Math.max(best.order, SweepProgress.UNTRIED))
                    .toList();
            fill(pack, best.trial, due, urgency);
            fill(series, best.trial, due, urgency, prefersBriefFaults);
        }
        return series.trials().size() > pack.trials().size() ? series : pack;
    }

    /** Removes the trials of a run. A series of brief faults uses no turn of the groups, because it does not follow their order. */
    void take(TrialRun run) {
        Trial first = run.trials().get(0);
        if (run instanceof Pack || first.needsRestart()) {
            runs.add(first.group());
            runsOfFaults.add(first.group().label());
        }
        for (Trial trial : run.trials()) {
            waiting.remove(Iterables.indexOf(waiting, each -> each.trial.equals(trial)));
            taken.add(keyOf(trial));
        }
    }

    private static void fill(
            Series series, Trial best, List<Waiting> due, Comparator<Waiting> urgency, boolean prefersBriefFaults) {
        List<Trial> candidates = (series.hasBudget() ? due.stream() : Stream.<Waiting>empty())
                .filter(each -> Series.accepts(each.trial))
                .sorted(Comparator.comparingInt(Waiting::order)
                        .thenComparing(each -> !isOfFirstStage(each))
                        .thenComparing(each -> Series.isRare(each.trial))
                        .thenComparing(each -> !series.isInUsersCode(each.trial))
                        .thenComparing(urgency))
                .map(Waiting::trial)
                .toList();
        if (!prefersBriefFaults
                || candidates.stream().allMatch(trial -> trial.needsRestart() || Series.isRare(trial))) {
            if (!Series.accepts(best)) {
                return;
            }
            candidates.stream()
                    .filter(trial -> best.needsRestart() && trial.needsRestart())
                    .forEach(series::add);
        }
        // A restart would repair the leaks  that the other faults of its window have caused.
        List<Phase> withRestarts = List.copyOf(series.phases());
        candidates.stream()
                .filter(trial -> !trial.needsRestart()
                        && !withRestarts.contains(trial.group().phase()))
                .forEach(series::add);
    }

    private void fill(Pack pack, Trial first, List<Waiting> due, Comparator<Waiting> urgency) {
        long usual = pack.group().phase().space().timing().outage();
        List<Waiting> candidates = due.stream()
                .filter(each -> !first.group().isAlone()
                        && each.trial.group().equals(first.group())
                        && !each.trial.equals(first))
                .sorted(urgency)
                .limit(CANDIDATES_MAX)
                .toList();
        for (Waiting each : candidates) {
            // A long trial makes the run expensive, so it joins only if it would soon be due anyway.
            boolean isWorthItsTime = each.trial.span() <= 2 * usual || rank(each.trial) <= rank(first) + 1;
            if (isWorthItsTime) {
                pack.add(each.trial);
            }
        }
    }

    /** Returns an offset halfway between two passes, so that the small differences between seeds do not matter. */
    private static long start(Trial trial, Round round, Draws draws) {
        Phase phase = trial.group().phase();
        List<Long> times = trial.times();
        if (phase.space().isStartup()) {
            return 0;
        } else if (times.isEmpty()) {
            return round.isRandom() ? 1 + draws.nextLong(1 + phase.usableLength() / 2) : phase.warmUp();
        }
        int early = (int) times.stream().filter(time -> time < phase.warmUp()).count();
        int pass = round.isRandom() ? draws.nextInt(times.size()) : early < times.size() ? early : times.size() / 2;
        return ((pass == 0 ? 0 : times.get(pass - 1)) + times.get(pass)) / 2;
    }
}
