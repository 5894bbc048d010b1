package dev.ariadne.sim.schedule;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.race.ObjectNumbers;
import dev.ariadne.sim.schedule.Event.Promise;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the switches that would turn a planned run into a different one. Each switch follows the run's last planned switch, so a search that adds them
 * one at a time reaches each set of switches once.
 *
 * <p>Each hold is short, but longer than the previous one. The held threads therefore continue in turn when the others have blocked, as in
 * delay-bounded scheduling (Emmi et al., POPL 2011). A hold is promising if another thread later makes a {@linkplain Conflicts conflicting} step. That
 * depends only on the accessed objects, so it makes no difference whether the code belongs to the user, to a library or to the JDK.
 */
public final class Alternatives {
    /** This is long enough for fifty turns of other threads, and too short for a test's timeouts. */
    public static final long HOLD_NANOS = 50_000;

    /** Later events are ignored, so that a long run costs little more than a short one. */
    private static final int EVENTS_MAX = 30_000;

    private static final int PASSES_MAX = 64;
    private static final int LONGER_HOLDS_MAX = 4;

    /** The reason for a switch. */
    public enum Kind {
        /** A hold reverses two conflicting steps. */
        RACE,
        /** Like {@link #RACE}, but the other thread was blocked, and may be waiting for the held one. */
        DISTANT_RACE,
        /** The run has no conflict, but a hold can reveal one, for example by letting a pool take a task. */
        CONTESTED,
        /** The step uses a shared object without a conflict. It matters only if its site has a conflict in another run. */
        SHARED,
        /** A new thread starts late, so another thread runs first without any preemption. */
        LATE_START,
        GROUP,
        /** A read is stale, a weak compare-and-set fails, or a wait ends spuriously. */
        SURPRISE,
        /** A thread stalls until a timer has fired; see {@link TimerRaces}. */
        STALL,
        /** The test's own thread stalls between two of its steps. */
        STALL_BETWEEN_STEPS,
        /** The test's own thread stalls inside the code under test. */
        STALL_INSIDE_STEP,
        /** A thread stalls at its first step during a timed wait of the test's thread, until that wait has expired. */
        STALL_BEFORE_AWAITED_WORK,
        /** Like {@link #STALL_BEFORE_AWAITED_WORK}, but at a later step. */
        STALL_INSIDE_AWAITED_WORK
    }

    /**
     * @param changes one switch, or the holds of a group of threads
     * @param repetition how many similar switches precede this one, such as the earlier passes of a loop
     * @param state is equal for two alternatives that make the same switch in the same state of the program
     * @param place is equal for two alternatives that hold the same thread at the same code
     */
    public record Alternative(List<Switch> changes, Kind kind, int repetition, long state, long place) {
        Alternative(List<Switch> changes, Kind kind, int repetition) {
            this(changes, kind, repetition, UNKNOWN, UNKNOWN);
        }
    }

    /** The state and the place of an alternative other than a single short hold. */
    public static final long UNKNOWN = 0;

    public final TimerRaces timers = new TimerRaces();

    private final Schedule schedule;
    private final ObjectNumbers objects = new ObjectNumbers();
    private final Conflicts conflicts = new Conflicts();
    private final States states = new States();
    private final Contexts contexts = new Contexts();

    /** The events and the other switches since the last planned switch. */
    private final List<Event> events = new ArrayList<>();

    private final List<Event> earlierEvents = new ArrayList<>();
    private final List<Alternative> surprises = new ArrayList<>();

    private int holds;
    private int counted;
    private boolean hasSwitch;
    private boolean hasOmittedEvent;

    /** The latest event, and the number of its object. */
    private @Nullable Event latest;

    private int latestObject;

    Alternatives(Schedule schedule) {
        this.schedule = schedule;
    }

    /**
     * Counts a pass, and returns whether {@link #add} wants it. This method allocates nothing.
     *
     * @param isContested whether another thread is ready
     */
    public boolean admits(Site site, int thread, boolean isContested) {
        site.passesOfThread = site.latestThread == thread ? site.passesOfThread + 1 : 1;
        site.latestThread = thread;
        boolean admits = site.passesOfThread <= PASSES_MAX && counted < EVENTS_MAX;
        hasOmittedEvent |= !admits && (isContested || thread != TimerRaces.TEST_THREAD);
        return admits;
    }

    /** Returns a positive number that identifies an object in this run. */
    public int numberOf(Object object) {
        return objects.of(object);
    }

    /**
     * Adds a pass at the moment of its effect.
     *
     * @param object the number of the accessed object, or 0 if the pass accesses no variable or an unknown one
     * @param wasHeld whether the plan already holds the thread at this pass
     */
    public void add(Event event, int object, boolean wasHeld) {
        counted++;
        schedule.addOverhead(ScheduleCost.RECORDED_PASS);
        event.context = contexts.of(event);
        CodeSite code = event.site.code;
        if (latest != null
                && event.isInsideJdk()
                && !latest.isInsideJdk()
                && object == latestObject
                && latest.isOfSameThread(event)) {
            event.place = latest;
        } else if (!wasHeld) {
            events.add(event);
        }
        states.add(event, wasHeld);
        latest = event;
        latestObject = object;
        if (event.runnable != 0 && object == 0 && code.isAccess() && code.kind() == CodeSite.Kind.WRITE) {
            // A constructor may have published its object. The reads of final fields are invisible, so any thread may
            // conflict.
            event.raise(event.site.isOwn ? Promise.RACE : Promise.CONTESTED);
        } else if (event.runnable != 0 && !hasSwitch && (event.site.isOwn || !code.isAccess())) {
            event.raise(Promise.CONTESTED);
        }
        if (object != 0) {
            conflicts.add(event, object);
        }
    }

    /** Lets the latest event access a second object. */
    public void addTarget(Event event, int object) {
        conflicts.add(event, object);
    }

    /** Adds a pass that could have a weak outcome, such as {@link Switch#STALE_READ}. */
    public void mayBeWeak(Site site, long nth, long kind) {
        offer(new Switch(site.machine, site.name, nth, kind), site.staleChoices++);
    }

    /** Notes that a hold before an event would let a read of another thread miss a write. */
    public void hidesStaleRead(Event event) {
        event.raise(Promise.RACE);
    }

    /** Adds the wait that has just been counted. Waits in libraries never end spuriously, because the user could not fix the resulting bugs. */
    public void waits(Site site) {
        if (site.isOwn && schedule.strategies.permitsWakeUps()) {
            offer(new Switch(site.machine, site.name, site.waits, Switch.WAKE_UP), site.waits - 1);
        }
    }

    private void offer(Switch change, long repetition) {
        if (repetition < PASSES_MAX && counted++ < EVENTS_MAX) {
            surprises.add(new Alternative(List.of(change), Kind.SURPRISE, (int) repetition));
        }
    }

    /** Must be called at each planned hold. */
    public void holds(int thread) {
        states.holds(thread);
        holds++;
        switched(null);
    }

    /** Must be called at each planned switch. A hold shows in the order of the events, so only another kind of switch has a site. */
    public void switched(@Nullable Site site) {
        hasSwitch = true;
        latest = null;
        earlierEvents.addAll(events);
        events.clear();
        surprises.clear();
        long surprise = site == null ? 0 : Mixer.mix(site.key + site.passes + site.waits);
        conflicts.signature += surprise;
        states.addSurprise(surprise);
    }

    /** Returns the holds of groups, followed by the single switches in the order of the run. */
    public List<Alternative> list() {
        long longest = Math.min(TimerRaces.STALL_MIN_NANOS - HOLD_NANOS, schedule.longestHoldNanos());
        long nanos = Math.min(HOLD_NANOS * (1 + Math.min(holds, LONGER_HOLDS_MAX)), longest);
        // All holds together must not outlast a test's sleep of a millisecond.
        if (!schedule.stallEffects.hasStall()
                && schedule.heldTime().nanos() + nanos >= TimerRaces.STALL_MIN_NANOS - HOLD_NANOS) {
            hasOmittedEvent |= !events.isEmpty();
            return surprises;
        }
        states.complete();
        List<Alternative> all = new ArrayList<>();
        if (!hasSwitch && nanos > 0) {
            all.addAll(GroupHolds.of(events, nanos, longest));
        }
        Multiset<Long> repetitions = LinkedHashMultiset.create();
        for (Event event : events) {
            // A monitor or a volatile field is meant to be shared, even if no other thread has used it in this run.
            boolean isShared = event.runnable != 0
                    && event.target != null
                    && (event.target.isShared() || !event.site.code.isAccess());
            if (event.promise != Promise.NONE || isShared) {
                Kind kind = kindOf(event);
                all.add(new Alternative(
                        List.of(event.hold(nanos)),
                        kind,
                        repetitions.add(event.context, 1),
                        event.state,
                        event.context + event.thread));
            }
        }
        all.addAll(surprises);
        return all;
    }

    private static Kind kindOf(Event event) {
        if (event.promise == Promise.NONE) {
            return Kind.SHARED;
        }
        return event.site.code.kind() == CodeSite.Kind.START ? Kind.LATE_START : Kind.valueOf(event.promise.name());
    }

    /** Returns the names of the sites that race before the last planned switch. That switch may have revealed their races. */
    public List<String> earlierRacingSites() {
        return earlierEvents.stream()
                .filter(event -> event.promise == Promise.RACE)
                .map(event -> event.site.name)
                .distinct()
                .toList();
    }

    /** Returns the stalls that would let a timer fire earlier in the run. A test that has limited its holds gets none that is longer. */
    public List<Alternative> stalls() {
        return timers.stallsAt(events, schedule.longestStallNanos());
    }

    /** Returns whether the run had more events than the {@link #list} covers. */
    public boolean hasOmittedEvent() {
        return hasOmittedEvent;
    }

    /** Returns a hash that is equal for two runs if they differ only in the order of events that do not conflict. */
    public long signature() {
        return conflicts.signature;
    }
}
