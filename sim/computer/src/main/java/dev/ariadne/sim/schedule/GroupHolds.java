package dev.ariadne.sim.schedule;

import dev.ariadne.sim.schedule.Alternatives.Alternative;
import dev.ariadne.sim.schedule.Alternatives.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Holds all threads that run the same code at one site. Some bugs need a switch in each of them, as the deadlock of the dining philosophers does. */
final class GroupHolds {
    /** The search soon reaches the holds of fewer threads one at a time. */
    private static final int THREADS_MIN = 3;

    /** The holds last one short hold longer for every this many threads, so that all of them can arrive. */
    private static final int THREADS_PER_HOLD = 10;

    private GroupHolds() {}

    /** @param longestNanos limits the duration of every hold */
    static List<Alternative> of(List<Event> events, long holdNanos, long longestNanos) {
        Map<Site, List<Event>> bySite = new LinkedHashMap<>();
        events.forEach(event ->
                bySite.computeIfAbsent(event.site, any -> new ArrayList<>()).add(event));
        List<Alternative> groups = new ArrayList<>();
        for (List<Event> all : bySite.values()) {
            Event first = all.get(0);
            List<Event> passes =
                    all.stream().filter(event -> mayOverlap(first, event)).toList();
            Set<Integer> threads = new TreeSet<>();
            passes.forEach(event -> threads.add(event.thread));
            boolean races = passes.stream().anyMatch(GroupHolds::races);
            long nanos = Math.min(holdNanos * (1 + threads.size() / THREADS_PER_HOLD), longestNanos / 2);
            if (threads.size() >= THREADS_MIN
                    && (races
                            || (threads.size() == passes.size()
                                    && (first.site.isOwn || !first.site.code.isAccess())))) {
                groups.add(new Alternative(
                        holdEach(first, threads.size(), nanos),
                        races || threads.size() >= THREADS_PER_HOLD ? Kind.GROUP : Kind.CONTESTED,
                        0));
            }
            // The other threads make their first shared step while the whole group is held.
            List<Switch> holds = new ArrayList<>();
            int size = threads.size();
            for (Event event : races && size > 1 ? events : List.<Event>of()) {
                if (event.site.machine == first.site.machine
                        && (event.promise != Event.Promise.NONE || (event.target != null && event.target.isShared()))
                        && mayOverlap(first, event)
                        && threads.add(event.thread)) {
                    holds.add(event.hold(nanos));
                }
            }
            if (!holds.isEmpty()) {
                holds.addAll(holdEach(first, size, 2 * nanos));
                groups.add(new Alternative(holds, size >= THREADS_MIN ? Kind.GROUP : Kind.CONTESTED, 0));
            }
        }
        return groups;
    }

    /** A thread that starts later belongs to another round, and a blocked test usually waits for the end of the group. */
    private static boolean mayOverlap(Event first, Event later) {
        return later.thread == first.thread
                || (later.thread <= first.started
                        && (later.thread != TimerRaces.TEST_THREAD || (first.runnable & 1L << later.thread) != 0));
    }

    private static boolean races(Event event) {
        return event.promise.compareTo(Event.Promise.DISTANT_RACE) >= 0;
    }

    /** A held thread cannot pass the site again, so consecutive passes belong to different threads. */
    private static List<Switch> holdEach(Event first, int threads, long nanos) {
        return LongStream.range(0, threads)
                .mapToObj(i -> new Switch(first.site.machine, first.site.name, first.nth + i, nanos))
                .toList();
    }
}
