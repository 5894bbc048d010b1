package dev.ariadne.sim.engine.cause;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** The crashes, pauses and network faults of a traced run, whether the nemesis or the test caused them. */
final class Disruptions {
    /** The kinds of events in which the network drops or delays a packet, the most significant first. */
    private static final ImmutableMap<EventKind, String> NETWORK = ImmutableMap.of(
            EventKind.CUT, "the network between %s and %s was partitioned",
            EventKind.RESET, "the connections between %s and %s were reset",
            EventKind.HOLD, "the network between %s and %s was stalled",
            EventKind.LOSE, "the network between %s and %s was losing packets",
            EventKind.OVERFLOW, "the network between %s and %s was congested");

    /** @param end when the process resumed or ended, or {@link Long#MAX_VALUE} if it did neither */
    record Pause(int machine, long start, long end) {}

    private final Chronicle chronicle;
    private final List<Pause> pauses = new ArrayList<>();

    /** The starts, crashes and exits of processes, and the test's reads of files. */
    private final List<Event> ofMachines = new ArrayList<>();

    /** The times of the events in {@link #NETWORK}, by kind and pair of machines. */
    private final Map<String, TreeSet<Long>> packets = new TreeMap<>();

    Disruptions(Chronicle chronicle) {
        this.chronicle = chronicle;
        Map<Long, Long> pausedSince = new TreeMap<>();
        for (Event event : chronicle.events()) {
            switch (event.type()) {
                case PAUSE -> pausedSince.putIfAbsent(event.subject(), event.time());
                case RESUME -> endPause(pausedSince, event);
                case CRASH, HALT, POWER_LOSS -> {
                    endPause(pausedSince, event);
                    ofMachines.add(event);
                }
                case START, INSPECT -> ofMachines.add(event);
                default -> {
                    if (NETWORK.containsKey(event.type())) {
                        packets.computeIfAbsent(
                                        key(event.type(), event.subject(), event.object()), any -> new TreeSet<>())
                                .add(event.time());
                    }
                }
            }
        }
        pausedSince.forEach((machine, start) -> pauses.add(new Pause(machine.intValue(), start, Long.MAX_VALUE)));
    }

    private void endPause(Map<Long, Long> pausedSince, Event event) {
        Long start = pausedSince.remove(event.subject());
        if (start != null) {
            pauses.add(new Pause((int) event.subject(), start, event.time()));
        }
    }

    private static String key(EventKind kind, long one, long other) {
        return kind + " " + Math.min(one, other) + " " + Math.max(one, other);
    }

    List<Pause> pauses() {
        return pauses;
    }

    /** Returns the events of the given kinds that happened on a machine since the given time, in order. */
    List<Event> since(long time, int machine, EventKind... kinds) {
        return ofMachines.stream()
                .filter(event -> event.subject() == machine && event.time() >= time && event.isAnyOf(kinds))
                .toList();
    }

    /** Returns the start time of the process that performed an activity. */
    long startBefore(Activity activity) {
        return since(0, activity.machine(), EventKind.START).stream()
                .mapToLong(Event::time)
                .filter(time -> time < activity.time())
                .max()
                .orElse(0);
    }

    /** Returns whether a crash interrupted a change of a file. The activity has the time of the call's completion, when the machine was down. */
    boolean hasInterrupted(Activity change) {
        return change.kind().isEffect()
                && change.kind().category() == Activity.Category.FILE
                && since(0, change.machine(), EventKind.CRASH, EventKind.START).stream()
                        .filter(event -> event.is(EventKind.START)
                                ? event.time() <= change.time()
                                : event.time() < change.time())
                        .reduce((earlier, later) -> later)
                        .filter(latest -> latest.is(EventKind.CRASH))
                        .isPresent();
    }

    /** Describes what kept a client and a server from communicating during an interval, as a clause in the past tense. */
    Optional<String> between(int client, int server, long from, long to) {
        Event latest = null;
        for (Event event : since(0, server, EventKind.CRASH, EventKind.HALT, EventKind.START)) {
            if (event.time() <= to && (event.time() < from || !event.is(EventKind.START))) {
                latest = event;
            }
        }
        if (latest != null && !latest.is(EventKind.START)) {
            String what = latest.isPowerLoss() ? " lost power" : latest.is(EventKind.HALT) ? " exited" : " was killed";
            return Optional.of(chronicle.nameOf(server) + what + " at " + Quantities.seconds(latest.time()));
        }
        for (Pause pause : pauses) {
            if ((pause.machine() == server || pause.machine() == client)
                    && pause.start() <= to
                    && pause.end() >= from) {
                String until = pause.end() == Long.MAX_VALUE ? " on" : " to " + Quantities.seconds(pause.end());
                return Optional.of(chronicle.nameOf(pause.machine()) + " was paused from "
                        + Quantities.seconds(pause.start()) + until);
            }
        }
        for (Map.Entry<EventKind, String> kind : NETWORK.entrySet()) {
            Long time = packets.getOrDefault(key(kind.getKey(), client, server), new TreeSet<>())
                    .ceiling(from);
            if (time != null && time <= to) {
                return Optional.of(kind.getValue().formatted(chronicle.nameOf(client), chronicle.nameOf(server)));
            }
        }
        return Optional.empty();
    }

    /** Returns a test for the machines that first start after the faults. They only query the result for the test. */
    static IntPredicate checkersOf(Chronicle run) {
        long healed = ValueTrail.lastHeal(run);
        Map<Long, Long> firstStarts = new TreeMap<>();
        run.events().stream()
                .filter(event -> event.is(EventKind.START))
                .forEach(start -> firstStarts.putIfAbsent(start.subject(), start.time()));
        return machine -> firstStarts.getOrDefault((long) machine, 0L) >= healed;
    }
}
