package dev.ariadne.sim.story;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The events that led to one event of a run: its cause, the cause of that, and so on back to the faults. The causes of
 * a state change, and of the final event, include the previous state change of the same process. The final event also
 * depends on that process's last sync and on the last state change of any other process.
 *
 * <p>A message is represented only by its arrival, and timers are skipped. If there are too many causes, the nearest are kept. All faults are kept if
 * there are few of them, because then the plan has been shrunk.
 */
public final class Slice {
    /** A run with more faults has not been shrunk, so most of its faults are irrelevant. */
    private static final int FAULTS_MAX = 8;

    /** State changes that do not depend on the previous state. */
    private static final ImmutableSet<EventKind> EXTERNAL = Sets.immutableEnumSet(
            EventKind.NEMESIS, EventKind.CRASH, EventKind.PAUSE, EventKind.RESUME, EventKind.HEAL);

    private static final ImmutableSet<EventKind> SILENT = Sets.immutableEnumSet(EventKind.SEND, EventKind.TIMER);
    private static final ImmutableSet<EventKind> UNDELIVERED =
            Sets.immutableEnumSet(EventKind.CUT, EventKind.LOSE, EventKind.HOLD, EventKind.RESET, EventKind.OVERFLOW);

    private final List<Event> events;
    private final Event end;

    /** For each event number, the previous state change of the same process, or zero. */
    private final int[] changeBefore;

    /** The last sync of the process on which the slice ends, or zero. */
    private int syncBefore;

    /** The last state change of any other process, or zero. That change may have violated a global invariant. */
    private int changeElsewhere;

    private final TreeMap<Integer, List<Integer>> causes = new TreeMap<>();

    private Slice(List<Event> events, Event end) {
        this.events = events;
        this.end = end;
        changeBefore = new int[events.size() + 1];
    }

    /**
     * Returns the slice that ends with an event.
     *
     * @param events all events of the run, ordered by number
     * @param end one of those events
     * @param eventsMax the maximum size of the slice, including its end
     */
    public static Slice of(List<Event> events, Event end, int eventsMax) {
        checkArgument(eventsMax > 1, "eventsMax must be at least 2, but is %s", eventsMax);
        Slice slice = new Slice(events, end);
        slice.findChanges();
        slice.walk(eventsMax);
        slice.addChangeElsewhere();
        slice.addFaults(eventsMax);
        slice.addLosses();
        return slice;
    }

    /** Returns the events in order of time. */
    public List<Event> events() {
        List<Event> all = new ArrayList<>();
        causes.keySet().forEach(number -> all.add(event(number)));
        all.sort(Comparator.comparingLong(Event::time).thenComparingInt(Event::number));
        return all;
    }

    /** Returns, for each event number, the causes that are in the slice. */
    public Map<Integer, List<Integer>> causes() {
        Map<Integer, List<Integer>> kept = new TreeMap<>();
        causes.forEach((number, all) ->
                kept.put(number, all.stream().filter(causes::containsKey).toList()));
        return kept;
    }

    private Event event(int number) {
        return events.get(number - 1);
    }

    private void findChanges() {
        Map<Long, Integer> last = new LinkedHashMap<>();
        long where = subjectOfEnd();
        for (Event event : events) {
            if (event.number() > end.number()) {
                break;
            }
            changeBefore[event.number()] = last.getOrDefault(event.subject(), 0);
            if (Chronicle.isChange(event) && !isPartOf(event, last.getOrDefault(event.subject(), 0))) {
                last.put(event.subject(), event.number());
                boolean isElsewhere = event.subject() != where && event.subject() != 0 && !event.isFirstStart();
                changeElsewhere = isElsewhere ? event.number() : changeElsewhere;
            }
            if (event.is(EventKind.SYNC) && event.subject() == where) {
                syncBefore = event.number();
            }
        }
        if (end.subject() != where) {
            changeBefore[end.number()] = last.getOrDefault(where, 0);
        }
    }

    /** Returns whether a role event only repeats the previous role, or states the role in which a process has just started. */
    private boolean isPartOf(Event event, int change) {
        if (change == 0 || !event.is(EventKind.ROLE)) {
            return false;
        }
        Event before = event(change);
        return (before.is(EventKind.START) && before.time() == event.time())
                || before.text().equals(event.text());
    }

    /** Returns the process of the slice's final event. If that is a global event, returns the process of its cause. */
    private long subjectOfEnd() {
        if (end.subject() != 0 || end.cause() == 0) {
            return end.subject();
        }
        Event cause = event(end.cause());
        return cause.isOfMessage() ? cause.object() : cause.subject();
    }

    private void walk(int eventsMax) {
        Map<Integer, Double> distance = new LinkedHashMap<>();
        PriorityQueue<Integer> next =
                new PriorityQueue<>(Comparator.comparingDouble((Integer number) -> distance.getOrDefault(number, 0.0))
                        .thenComparing(Comparator.reverseOrder()));
        distance.put(end.number(), 0.0);
        next.add(end.number());
        int room = eventsMax - Math.min(FAULTS_MAX, (int) faults().count()) - (changeElsewhere > 0 ? 1 : 0);
        while (!next.isEmpty() && causes.size() < room) {
            int number = next.remove();
            List<Integer> found = causesOf(event(number));
            causes.put(number, found);
            for (int cause : found) {
                double far = distance.getOrDefault(number, 0.0) + (Chronicle.isChange(event(cause)) ? 0.5 : 1);
                if (distance.putIfAbsent(cause, far) == null) {
                    next.add(cause);
                }
            }
        }
    }

    private List<Integer> causesOf(Event event) {
        TreeSet<Integer> found = new TreeSet<>();
        found.add(origin(event));
        if (event.number() == end.number()) {
            found.add(changeBefore[event.number()]);
            found.add(syncBefore);
        } else if (Chronicle.isChange(event) && !EXTERNAL.contains(event.type())) {
            found.add(changeBefore[event.number()]);
        }
        found.remove(0);
        found.remove(event.number());
        // A first start explains nothing, since every process has one.
        found.removeIf(number -> event(number).isFirstStart());
        return List.copyOf(found);
    }

    /** Returns the cause of an event, skipping sends and timers. */
    private int origin(Event event) {
        int number = event.cause();
        while (number > 0 && SILENT.contains(event(number).type())) {
            number = event(number).cause();
        }
        return number > 0 && isPartOf(event(number), changeBefore[number]) ? changeBefore[number] : number;
    }

    private Stream<Event> faults() {
        return events.stream().filter(event -> event.is(EventKind.NEMESIS) && event.number() < end.number());
    }

    /** Adds the faults that are not among the causes, each with its last effect. */
    private void addFaults(int eventsMax) {
        List<Event> all = faults().toList();
        if (all.size() > FAULTS_MAX) {
            return;
        }
        for (Event fault : all) {
            causes.putIfAbsent(fault.number(), List.of());
        }
        for (Event fault : all) {
            boolean shows = causes.values().stream().anyMatch(found -> found.contains(fault.number()));
            if (!shows && causes.size() < eventsMax) {
                addOutcome(fault);
            }
        }
    }

    /** Adds the last event that the fault caused, or the last message that did not arrive. */
    private void addOutcome(Event fault) {
        for (int number = end.number() - 1; number > fault.number(); number--) {
            Event event = event(number);
            boolean isOutcome = event.cause() == fault.number() && !event.is(EventKind.NEMESIS);
            if (isOutcome || UNDELIVERED.contains(event.type())) {
                causes.putIfAbsent(number, List.of(fault.number()));
                return;
            }
        }
    }

    /** Adds the last state change of another process, without its own causes. */
    private void addChangeElsewhere() {
        if (changeElsewhere > 0) {
            causes.putIfAbsent(changeElsewhere, List.of());
            TreeSet<Integer> all = new TreeSet<>(causes.getOrDefault(end.number(), List.of()));
            all.add(changeElsewhere);
            causes.put(end.number(), List.copyOf(all));
        }
    }

    /** Adds the events in which the listed crashes discarded data of the final event's process. */
    private void addLosses() {
        long where = subjectOfEnd();
        for (Event event : events) {
            boolean isOfEnd = event.subject() == where || end.subject() == 0;
            if (event.is(EventKind.LOST) && isOfEnd && causes.containsKey(event.cause())) {
                causes.put(event.number(), List.of(event.cause()));
            }
        }
    }
}
