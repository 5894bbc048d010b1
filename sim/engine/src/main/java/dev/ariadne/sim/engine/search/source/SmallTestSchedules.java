package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Alternatives;
import dev.ariadne.sim.schedule.Alternatives.Alternative;
import dev.ariadne.sim.schedule.Schedule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches the schedules of a test that has threads but no faults, within a budget of counted work. A small test first gets all schedules with few
 * switches: the search begins with a run that has none, and adds each of that run's {@link Alternatives}. Each of these runs is an ordinary plan, so
 * it needs hardly any shrinking. A test with few seeds of its own then gets random schedules, which also switch inside libraries.
 */
public final class SmallTestSchedules implements Scheduler.Source {
    /** This much work takes about half a CPU-second. A higher value slows every correct test down, and {@code SmallTestSearchTest} shows the misses of a lower one. */
    private static final long BUDGET = 1_200_000;

    /** The set-up of a run costs as much as this work. */
    private static final long RUN_COST = 4_000;

    /** The pass of an access site costs less than a switch point by this factor, and so does an iteration of a long loop. */
    private static final int ACCESSES_PER_UNIT = 8;

    /** The enumeration leaves the rest of the budget to the random schedules. */
    private static final int ENUMERATED_PERCENT = 75;

    /** If the budget has room for fewer runs, random schedules find more, because each of them has many switches. */
    private static final int ENUMERATED_MIN = 20;

    /** A test gets at least one random schedule unless one of its runs costs more than this many budgets. */
    private static final int LARGE_TEST_BUDGETS = 2;

    /**
     * A plan that the search has yet to run.
     *
     * @param switches the lines of the run that has suggested the last switch
     * @param rank grows with the number of switches, and is higher for those that seldom reveal a bug
     */
    private record Candidate(
            List<TimedFault> switches, @Nullable Alternative last, int rank, int number) {}

    private final boolean addsSeeds;
    private final Queue<Candidate> candidates =
            new PriorityQueue<>(Comparator.comparingInt(Candidate::rank).thenComparingInt(Candidate::number));
    private final Map<RunSpec, Candidate> enumerating = new LinkedHashMap<>();
    private final Set<RunSpec> sampling = new LinkedHashSet<>();
    private final Set<Long> signatures = new LinkedHashSet<>();

    /** The plan of the first run that had concurrent code. */
    private @Nullable Plan first;

    private boolean isOver;
    private boolean isTooLarge;
    private int suggested;
    private int seeds;
    private long spent;
    private long latestCost;

    /** @param addsSeeds whether random schedules follow the enumeration */
    public SmallTestSchedules(boolean addsSeeds) {
        this.addsSeeds = addsSeeds;
    }

    @Override
    public double weight() {
        return FIRST;
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public boolean learns() {
        return !isOver && (first == null || enumerates());
    }

    private boolean enumerates() {
        return latestCost * ENUMERATED_MIN <= BUDGET
                && committed() < BUDGET * ENUMERATED_PERCENT / 100
                && !(candidates.isEmpty() && enumerating.isEmpty());
    }

    private long committed() {
        return spent + latestCost * (enumerating.size() + sampling.size());
    }

    @Override
    public Optional<RunSpec> next() {
        if (isOver || first == null) {
            return Optional.empty();
        } else if (enumerates()) {
            Plan plan = first;
            return Optional.ofNullable(candidates.poll()).map(candidate -> begin(plan, candidate));
        } else if (!addsSeeds || (seeds > 0 && (!sampling.isEmpty() || !hasRoomForSeed()))) {
            return Optional.empty();
        }
        RunSpec run =
                RunSpec.ofSeed(first.seed() + seeds++).searchingDataRaces().withShortHolds();
        sampling.add(run);
        return Optional.of(run);
    }

    /** A test whose enumeration is complete does not get the remaining budget, because most of its random schedules would be repetitions. */
    private boolean hasRoomForSeed() {
        return committed() < BUDGET && seeds * RUN_COST < BUDGET * (100 - ENUMERATED_PERCENT) / 200;
    }

    private RunSpec begin(Plan plan, Candidate candidate) {
        List<TimedFault> switches = new ArrayList<>(candidate.switches);
        if (candidate.last != null) {
            candidate.last.changes().forEach(change -> switches.add(Switches.toLine(change)));
        }
        RunSpec run = RunSpec.replaying(Switches.withOnly(plan, switches))
                .searchingDataRaces()
                .withRaceDetector();
        enumerating.put(run, candidate);
        return run;
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        Candidate candidate = enumerating.remove(spec);
        boolean isOwn = sampling.remove(spec) || candidate != null;
        if (!(run instanceof Ended ended)) {
            isOver = true; // each further run could take the whole time limit too
        } else if (isOwn) {
            latestCost = costOf(ended);
            spent += latestCost;
            if (candidate != null && run.hasReturned()) {
                addAlternatives(
                        spec, candidate, Simulator.of(ended.sim()).schedule().alternatives());
            }
        } else if (first == null && !isOver && !(run instanceof RunResult.Skipped)) {
            examine(ended);
        }
    }

    /** Ends the search, because the test has failed. */
    public void stop() {
        isOver = true;
    }

    private void examine(Ended run) {
        Simulator simulator = Simulator.of(run.sim());
        boolean isConcurrent = simulator.schedule().hasConcurrentOwnCode();
        latestCost = costOf(run);
        isTooLarge = isConcurrent && latestCost > LARGE_TEST_BUDGETS * BUDGET;
        isOver = !isConcurrent
                || isTooLarge
                || simulator.requiresFaults()
                || simulator.hasWorkloads()
                || !run.plan().faults().isEmpty();
        if (!isOver) {
            first = run.plan();
            candidates.add(new Candidate(List.of(), null, 0, suggested++));
        }
    }

    private static long costOf(Ended run) {
        Simulator simulator = Simulator.of(run.sim());
        Schedule schedule = simulator.schedule();
        long accesses = schedule.accessPasses();
        return RUN_COST
                + simulator.work()
                - accesses
                + Math.max(accesses, schedule.loopIterations()) / ACCESSES_PER_UNIT;
    }

    private void addAlternatives(RunSpec run, Candidate parent, Alternatives found) {
        if (signatures.add(found.signature())) {
            for (Alternative each : found.list()) {
                candidates.add(new Candidate(run.given().faults(), each, parent.rank + rankOf(each), suggested++));
            }
        }
    }

    /** A race that a hold can show must not be found through a stale read, whose report would suggest the wrong remedy. */
    private static int rankOf(Alternative alternative) {
        int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(alternative.repetition());
        return (alternative.isRace() ? 2 : 3) + doublings;
    }

    /** Returns whether the test has concurrent code, but is too costly for any further schedule. */
    public boolean isTooLarge() {
        return isTooLarge;
    }
}
