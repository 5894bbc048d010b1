package dev.ariadne.sim.engine.search.source;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Alternatives;
import dev.ariadne.sim.schedule.Alternatives.Alternative;
import dev.ariadne.sim.schedule.Alternatives.Kind;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Switch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the schedules with few switches. It begins with a run that has none, and adds each of that run's {@link Alternatives}. Each of these runs
 * is an ordinary plan, so it needs hardly any shrinking.
 */
final class ScheduleEnumeration {
    /** Bounds the memory of a long search. */
    private static final int CANDIDATES_MAX = 200_000;

    private static final int REPETITION_RANK = 2;

    /**
     * A plan that the search has yet to run.
     *
     * @param earlier the lines of the run that has suggested the last switch
     * @param switches the number of alternatives that the plan combines
     * @param rank grows with the number of switches, and is higher for those that seldom reveal a bug
     */
    private record Candidate(
            List<TimedFault> earlier, @Nullable Alternative last, int switches, int rank, int number) {
        boolean is(Kind kind) {
            return last != null && last.kind() == kind;
        }
    }

    private final Plan first;
    private final Queue<Candidate> candidates =
            new PriorityQueue<>(Comparator.comparingInt(Candidate::rank).thenComparingInt(Candidate::number));
    private final Map<RunSpec, Candidate> running = new LinkedHashMap<>();
    private final Set<Long> signatures = new LinkedHashSet<>();
    private final Set<Long> states = new LinkedHashSet<>();
    private final Set<String> racingSites = new LinkedHashSet<>();

    /** The holds at shared objects, by the name of a site that has had no conflict so far. */
    private final ListMultimap<String, Candidate> withoutRace = LinkedListMultimap.create();

    private final Set<Switch> stallPlaces = new LinkedHashSet<>();

    /** The numbers of switches of the schedules that are known, but have not run. */
    private final Multiset<Integer> open = TreeMultiset.create();

    /** The stalls inside a step of the test wait until the stalls between its steps have shown that the test tolerates being slow. */
    private final List<Candidate> deferred = new ArrayList<>();

    private int openStallsBetweenSteps;
    private boolean dependsOnTiming;
    private int suggested;

    /** @param first the plan of a run of the test */
    ScheduleEnumeration(Plan first) {
        this.first = first;
        add(new Candidate(List.of(), null, 0, 0, suggested++));
    }

    private void add(Candidate candidate) {
        open.add(candidate.switches);
        if (candidate.is(Kind.STALL_INSIDE_STEP)) {
            deferred.add(candidate);
        } else if (candidates.size() < CANDIDATES_MAX) {
            openStallsBetweenSteps += candidate.is(Kind.STALL_BETWEEN_STEPS) ? 1 : 0;
            candidates.add(candidate);
        }
    }

    /** Returns whether a schedule is left, or a running one may still suggest another. */
    boolean isOpen() {
        return !candidates.isEmpty() || !running.isEmpty();
    }

    Optional<RunSpec> next() {
        Candidate candidate = candidates.poll();
        for (; candidate != null && isRepetition(candidate); candidate = candidates.poll()) {
            finish(candidate);
        }
        if (candidate == null) {
            return Optional.empty();
        }
        List<TimedFault> lines = new ArrayList<>(candidate.earlier);
        if (candidate.last != null) {
            candidate.last.changes().forEach(change -> lines.add(Switches.toLine(change)));
        }
        RunSpec run = RunSpec.replaying(Switches.withOnly(first, lines))
                .searchingDataRaces()
                .withRaceDetector()
                .withStalls();
        if (running.putIfAbsent(run, candidate) != null) {
            finish(candidate); // two groups can have the same holds
            return next();
        }
        return Optional.of(run);
    }

    private boolean isRepetition(Candidate candidate) {
        Alternative last = candidate.last;
        return last != null && last.state() != Alternatives.UNKNOWN_STATE && !states.add(last.state());
    }

    boolean isRunning(RunSpec run) {
        return running.containsKey(run);
    }

    /** @param hasReturned whether the test has reached its end, which it has not if a stall has excused a failure */
    void ended(RunSpec run, Schedule schedule, boolean hasReturned) {
        Candidate parent = running.remove(run);
        if (parent == null) {
            return;
        }
        if (parent.is(Kind.STALL_BETWEEN_STEPS) && !hasReturned) {
            dependsOnTiming = true;
        }
        Alternatives found = schedule.alternatives();
        if (hasReturned) {
            List<Alternative> all = new ArrayList<>(found.list());
            if (!schedule.stallEffects.hasStall() && parent.switches <= 1) {
                found.stalls().stream().filter(this::isNewStall).forEach(all::add);
            }
            // A run that repeats an order of the conflicts has switched at another place, so its alternatives can still
            // differ.
            int rank = parent.rank + (signatures.add(found.signature()) ? 0 : REPETITION_RANK);
            for (Alternative each : all) {
                offer(
                        new Candidate(
                                run.given().faults(), each, parent.switches + 1, rank + rankOf(each), suggested++),
                        each);
            }
            if (found.hasOmittedEvent()) {
                open.add(parent.switches + 1);
            }
        } else if (!schedule.stallEffects.hasStall()) {
            open.add(parent.switches + 1); // an assumption or an accepted finding has ended the run
        }
        finish(parent);
    }

    private void offer(Candidate candidate, Alternative last) {
        String site = last.changes().get(0).site();
        if ((last.kind() == Kind.RACE || last.kind() == Kind.DISTANT_RACE) && racingSites.add(site)) {
            withoutRace.removeAll(site).forEach(this::add);
        }
        if (last.kind() != Kind.SHARED || racingSites.contains(site)) {
            add(candidate);
        } else if (withoutRace.size() < CANDIDATES_MAX) {
            withoutRace.put(site, candidate);
        }
    }

    private boolean isNewStall(Alternative stall) {
        Switch hold = stall.changes().get(0);
        return stallPlaces.add(new Switch(hold.machine(), hold.site(), hold.nth(), hold.nanos() / 1_000_000));
    }

    private void finish(Candidate candidate) {
        open.remove(candidate.switches);
        openStallsBetweenSteps -= candidate.is(Kind.STALL_BETWEEN_STEPS) ? 1 : 0;
        if (dependsOnTiming) {
            deferred.forEach(dropped -> open.remove(dropped.switches));
            deferred.clear();
        } else if (openStallsBetweenSteps == 0) {
            candidates.addAll(deferred);
            deferred.clear();
        }
    }

    /** A race that a hold can show must not be found through a stale read, whose report would suggest the wrong remedy. */
    private static int rankOf(Alternative alternative) {
        int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(alternative.repetition());
        return doublings
                + switch (alternative.kind()) {
                    case RACE, GROUP -> 2;
                    case SURPRISE, STALL, STALL_BETWEEN_STEPS, STALL_INSIDE_STEP -> 3;
                    case DISTANT_RACE, SHARED, CONTESTED -> 4;
                };
    }

    /** Returns the highest number of switches up to which all schedules have run, or nothing if no schedule is left. */
    OptionalInt completeUpTo() {
        return open.stream().mapToInt(switches -> switches - 1).findFirst();
    }

    /** Returns whether the test fails if its own thread is slow, so that no periodic task was run inside its steps. */
    boolean dependsOnTiming() {
        return dependsOnTiming;
    }
}
