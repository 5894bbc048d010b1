package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.ScheduleCost;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches the schedules of a test that has threads but no faults. A {@link ScheduleEnumeration} shares a budget of counted work with random schedules,
 * which have many switches. Some of those have thread priorities or late threads.
 */
public final class SmallTestSchedules implements Scheduler.Source {
    /** This much work permits about 350 short runs, which take two to three CPU-seconds. A higher value slows every correct test down, and {@code SmallTestSearchTest} shows the misses of a lower one. */
    private static final long BUDGET = 1_300_000;

    /** The search also ends when the setups and the static initializers of its runs have taken this many budgets. */
    private static final int SETUP_BUDGETS = 2;

    /** The start and the end of a run cost as much as this work. */
    private static final long RUN_COST = 2_000;

    /** The random schedules get one part in this many of the work, once the enumeration has had a head start of one such part of the budget. */
    private static final int RANDOM_SHARE = 4;

    /** If the budget has room for fewer runs, random schedules find more. */
    private static final int ENUMERATED_MIN = 20;

    /** The same for the cost of the first enumerated run, which is the first one that observes all accesses. */
    private static final int OBSERVED_MIN = 8;

    /** After a complete enumeration, most random schedules are repetitions. A few of them still find races with I/O. */
    private static final int RANDOM_AFTER_ALL = 12;

    /** A test gets at least one random schedule unless one of its runs costs more than the budget. */
    private static final long RUN_COST_MAX = BUDGET;

    /** The search chooses this many runs in advance, and more in a long search. A higher value keeps more threads busy, but delays the deeper schedules. */
    private static final int RUNNING_MAX = 6;

    private final boolean hasBudget;
    private final Set<RunSpec> sampling = new LinkedHashSet<>();

    /** Null until a run has had concurrent code. */
    private @Nullable ScheduleEnumeration enumeration;

    private long firstSeed;
    private boolean isOver;
    private boolean isTooLarge;
    private boolean enumerates;
    private int randomRuns;
    private int running;
    private long spent;
    private long spentOnRandom;
    private long spentOnSetups;
    private long latestCost;
    private long latestRandomCost;

    /** @param hasBudget false if a deadline ends the search instead */
    public SmallTestSchedules(boolean hasBudget) {
        this.hasBudget = hasBudget;
    }

    /** A search without a budget must leave turns for the test's seeds. */
    @Override
    public double weight() {
        return isWithinBudget() ? FIRST : 1;
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public boolean learns() {
        return !isOver && (enumeration == null || (enumerates && enumeration.isOpen() && mayContinue()));
    }

    private boolean isWithinBudget() {
        return spentOrPending() < BUDGET && spentOnSetups < SETUP_BUDGETS * BUDGET;
    }

    private long spentOrPending() {
        return spent
                + (running - sampling.size()) * latestCost
                + sampling.size() * Math.max(latestCost, latestRandomCost);
    }

    private long runningMax() {
        return RUNNING_MAX * (1 + spent / BUDGET);
    }

    private boolean mayContinue() {
        return !hasBudget || isWithinBudget();
    }

    @Override
    public Optional<RunSpec> next() {
        if (isOver || enumeration == null || (randomRuns > 0 && !mayContinue()) || running >= runningMax()) {
            return Optional.empty();
        }
        long pendingRandom = sampling.size() * Math.max(latestCost, latestRandomCost);
        boolean isRandomDue = !mayContinue()
                || RANDOM_SHARE * (spentOnRandom + pendingRandom) < spentOrPending() - BUDGET / RANDOM_SHARE;
        boolean isEnumerating = enumerates && !isRandomDue;
        Optional<RunSpec> next = isEnumerating ? enumeration.next() : Optional.empty();
        if (next.isEmpty()
                && !(isEnumerating && enumeration.isOpen())
                && (randomRuns < RANDOM_AFTER_ALL || enumeration.completeUpTo().isPresent())) {
            RunSpec run =
                    RunSpec.ofSeed(firstSeed + randomRuns).searchingDataRaces().withShortHolds();
            // The index changes every second seed, because odd and even seeds differ.
            next = Optional.of(
                    List.of(run, run.withPriorities(), run.withLateThreads()).get(randomRuns++ / 2 % 3));
            sampling.add(next.get());
        }
        running += next.isPresent() ? 1 : 0;
        return next;
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        boolean isRandom = sampling.remove(spec);
        if (!(run instanceof Ended ended)) {
            isOver = true; // each further run could take the whole time limit too
        } else if (enumeration != null && (isRandom || enumeration.isRunning(spec))) {
            ScheduleCost cost = Simulator.of(ended.sim()).schedule().cost();
            running--;
            long work = RUN_COST + cost.concurrent();
            spent += work;
            if (isRandom) {
                latestRandomCost = work;
                spentOnRandom += work;
            } else {
                enumerates &= !hasBudget || spent > work || work * OBSERVED_MIN <= BUDGET;
                latestCost = work;
            }
            spentOnSetups += cost.total() - cost.concurrent();
            enumeration.ended(spec, Simulator.of(ended.sim()).schedule(), run.hasReturned());
        } else if (enumeration == null && !isOver && !(run instanceof RunResult.Skipped)) {
            examine(ended);
        }
    }

    /** Ends the search, because the test has failed. */
    public void stop() {
        isOver = true;
    }

    private void examine(Ended run) {
        Simulator simulator = Simulator.of(run.sim());
        ScheduleCost cost = simulator.schedule().cost();
        latestCost = RUN_COST + cost.concurrent();
        boolean suits = simulator.schedule().hasConcurrentOwnCode()
                && !simulator.requiresFaults()
                && !simulator.hasWorkloads()
                && run.plan().faults().isEmpty();
        isTooLarge = suits && hasBudget && (cost.concurrent() > RUN_COST_MAX || cost.total() > SETUP_BUDGETS * BUDGET);
        isOver = !suits || isTooLarge;
        if (!isOver) {
            firstSeed = run.plan().seed();
            enumerates = !hasBudget || latestCost * ENUMERATED_MIN <= BUDGET;
            enumeration = new ScheduleEnumeration(run.plan());
        }
    }

    /** Returns a phrase such as "all schedules with up to 2 switches", if the search has been that complete. */
    public Optional<String> completeness() {
        OptionalInt switches = enumeration == null ? OptionalInt.of(0) : enumeration.completeUpTo();
        if (switches.isEmpty()) {
            return Optional.of("all orders of the conflicting steps");
        }
        return Optional.of("all schedules with up to " + switches(switches.getAsInt()))
                .filter(any -> switches.getAsInt() > 0);
    }

    private static String switches(int count) {
        return count + (count == 1 ? " switch" : " switches");
    }

    /** Returns a sentence about each kind of schedule that the search has omitted. */
    public List<String> omissions() {
        List<String> omissions = new ArrayList<>();
        String remedy = " -Dsim.cpu=1m continues the search.";
        if (isTooLarge) {
            omissions.add("The test is too large for a search of its thread schedules." + remedy);
        } else if (enumeration != null && enumeration.completeUpTo().isPresent()) {
            int switches = Math.max(1, enumeration.completeUpTo().getAsInt() + 1);
            String omitted = "Some schedules with " + switches(switches);
            omissions.add(
                    hasBudget && !isWithinBudget()
                            ? omitted + " did not run, because the budget ended the search." + remedy
                            : omitted + " did not run, because "
                                    + (enumeration.isOpen()
                                            ? "the time was up."
                                            : "a run was too long or ended early."));
        }
        if (enumeration != null) {
            omissions.addAll(enumeration.omittedTimers());
        }
        return omissions;
    }
}
