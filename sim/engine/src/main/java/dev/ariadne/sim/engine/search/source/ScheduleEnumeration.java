package dev.ariadne.sim.engine.search.source;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the schedules with few switches. It begins with a run that has none, and adds each of that run's {@link Alternatives}. Each of these runs
 * is an ordinary plan, so it needs hardly any shrinking.
 */
final class ScheduleEnumeration {
    /** Bounds the memory of a long search. */
    private static final int CANDIDATES_MAX = 200_000;

    private static final int REPETITION_RANK = 2;

    /** Most bugs need one switch, so no such schedule waits for the less promising ones with several switches. */
    private static final int ONE_SWITCH_RANK_MAX = 5;

    /** A group has already used several switches, so further ones come later. */
    private static final int GROUP_RANK = 2;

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
    private final Multiset<Long> places = LinkedHashMultiset.create();
    private final Set<String> racingSites = new LinkedHashSet<>();

    /** The holds at shared objects, by the name of a site that has had no conflict so far. */
    private final ListMultimap<String, Candidate> withoutRace = LinkedListMultimap.create();

    private final Set<Switch> stallPlaces = new LinkedHashSet<>();

    /** The numbers of switches of the schedules that are known, but have not run. */
    private final Multiset<Integer> open = TreeMultiset.create();

    private final List<StallGate<Candidate>> gates = List.of(
            new StallGate<>(
                    Kind.STALL_BETWEEN_STEPS,
                    Kind.STALL_INSIDE_STEP,
                    "No periodic task ran during a call of the test's thread, because the test fails if that thread is slow{}."),
            new StallGate<>(
                    Kind.STALL_BEFORE_AWAITED_WORK,
                    Kind.STALL_INSIDE_AWAITED_WORK,
                    "The test fails if a timeout that it has chosen expires{}, so the search kept such timeouts from expiring."
                            + " If the test must tolerate that timeout, this failure is a bug."));

    /** Whether a timed wait has expired in any run, by its line in the code under test. */
    private final Map<String, Boolean> timeouts = new TreeMap<>();

    private int suggested;

    /** @param first the plan of a run of the test */
    ScheduleEnumeration(Plan first) {
        this.first = first;
        add(new Candidate(List.of(), null, 0, 0, suggested++));
    }

    private void add(Candidate candidate) {
        open.add(candidate.switches);
        if (candidates.size() >= CANDIDATES_MAX) {
            return;
        }
        for (StallGate<Candidate> gate : gates) {
            if (candidate.is(gate.withheld)) {
                gate.withhold(candidate);
                return;
            } else if (candidate.is(gate.probe)) {
                gate.probeAdded(candidate.switches);
            }
        }
        candidates.add(candidate);
    }

    /** Returns whether a schedule is left, or a running one may still suggest another. */
    boolean isOpen() {
        return !candidates.isEmpty() || !running.isEmpty();
    }

    Optional<RunSpec> next() {
        Candidate candidate = candidates.poll();
        for (; candidate != null && isPointless(candidate); candidate = candidates.poll()) {
            finish(candidate, /* failure= */ null);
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
                .withStalls()
                .listingAlternatives();
        run = candidate.is(Kind.STALL_BEFORE_AWAITED_WORK) ? run.toleratingFailures() : run;
        if (running.putIfAbsent(run, candidate) != null) {
            finish(candidate, /* failure= */ null); // two groups can have the same holds
            return next();
        }
        return Optional.of(run);
    }

    private boolean isPointless(Candidate candidate) {
        Alternative last = candidate.last;
        return (last != null && last.state() != Alternatives.UNKNOWN && !states.add(last.state()))
                || gates.stream().anyMatch(gate -> gate.hasFailed() && candidate.is(gate.withheld));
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
        Alternatives found = schedule.alternatives();
        boolean counts = !schedule.stallEffects.breakTest();
        found.timers
                .expiryByLine()
                .forEach((line, hasExpired) -> timeouts.merge(line, hasExpired && counts, Boolean::logicalOr));
        if (hasReturned) {
            found.earlierRacingSites().forEach(this::addRacingSite);
            List<Alternative> all = new ArrayList<>(found.list());
            if (!schedule.stallEffects.hasStall() && parent.switches <= 1) {
                found.stalls().stream().filter(this::isNewStall).forEach(all::add);
            }
            // A run that repeats an order of the conflicts has switched elsewhere, so its alternatives can differ.
            int rank = parent.rank + (signatures.add(found.signature()) ? 0 : REPETITION_RANK);
            rank += parent.is(Kind.GROUP) ? GROUP_RANK : 0;
            for (Alternative each : all) {
                int own = Math.min(rank, rankOfPlace(each)) + rankOf(each);
                own = parent.switches == 0 ? Math.min(own, ONE_SWITCH_RANK_MAX) : own;
                offer(new Candidate(run.given().faults(), each, parent.switches + 1, own, suggested++), each);
            }
            if (found.hasOmittedEvent()) {
                open.add(parent.switches + 1);
            }
        } else if (!schedule.stallEffects.hasStall()) {
            open.add(parent.switches + 1); // an assumption or an accepted finding has ended the run
        }
        // A timeout exception leaves the other stalls meaningful, because it is not a finding in any of them.
        boolean hasPassed =
                hasReturned || (parent.is(Kind.STALL_BEFORE_AWAITED_WORK) && !schedule.stallEffects.failsAtOnce());
        finish(parent, hasPassed ? null : schedule.stallEffects.excusedFailure);
    }

    private void offer(Candidate candidate, Alternative last) {
        String site = last.changes().get(0).site();
        if (last.kind() == Kind.RACE || last.kind() == Kind.DISTANT_RACE) {
            addRacingSite(site);
        }
        if (last.kind() != Kind.SHARED || racingSites.contains(site)) {
            add(candidate);
        } else if (withoutRace.size() < CANDIDATES_MAX) {
            withoutRace.put(site, candidate);
        }
    }

    private void addRacingSite(String site) {
        racingSites.add(site);
        withoutRace.removeAll(site).forEach(this::add);
    }

    private boolean isNewStall(Alternative stall) {
        Switch hold = stall.changes().get(0);
        return stallPlaces.add(new Switch(hold.machine(), hold.site(), hold.nth(), hold.nanos() / 1_000_000));
    }

    private void finish(Candidate candidate, @Nullable String failure) {
        open.remove(candidate.switches);
        for (StallGate<Candidate> gate : gates) {
            if (candidate.is(gate.probe)) {
                gate.probeEnded(candidate.switches, failure);
            }
            candidates.addAll(gate.release());
        }
    }

    /**
     * A thread reaches some code only after certain switches, for example when it retries or helps another thread. The first holds at such a place
     * therefore come early, however many switches precede them.
     */
    private int rankOfPlace(Alternative hold) {
        return hold.kind() != Kind.RACE && hold.kind() != Kind.DISTANT_RACE
                ? Integer.MAX_VALUE
                : 1 + 2 * doublings(places.add(hold.place(), 1));
    }

    private static int doublings(int count) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(count);
    }

    /** A race that a hold can show must not be found through a stale read, whose report would suggest the wrong remedy. */
    private static int rankOf(Alternative alternative) {
        return doublings(alternative.repetition())
                + switch (alternative.kind()) {
                    case LATE_START -> 0;
                    case RACE, GROUP -> 2;
                    case SURPRISE,
                            STALL,
                            STALL_BETWEEN_STEPS,
                            STALL_INSIDE_STEP,
                            STALL_BEFORE_AWAITED_WORK,
                            STALL_INSIDE_AWAITED_WORK -> 3;
                    case DISTANT_RACE, SHARED, CONTESTED -> 4;
                };
    }

    /** Returns the highest number of switches up to which all schedules have run, or nothing if no schedule is left. */
    OptionalInt completeUpTo() {
        return open.stream().mapToInt(switches -> switches - 1).findFirst();
    }

    /** Returns a sentence about each kind of race with a timer that the search has omitted. */
    List<String> omittedTimers() {
        List<String> omissions = new ArrayList<>();
        gates.stream().filter(StallGate::hasFailed).forEach(gate -> omissions.add(gate.omission()));
        Set<String> lines =
                Maps.filterValues(timeouts, hasExpired -> !hasExpired).keySet();
        if (!lines.isEmpty()) {
            omissions.add("The timeouts at " + String.join(", ", lines)
                    + " never expired. A stall lasts at most a second, and ends before the test's own waits do.");
        }
        return omissions;
    }
}
