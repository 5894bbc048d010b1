package dev.ariadne.sim.schedule;

import dev.ariadne.sim.hook.thread.SiteHooks;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the events of a run that conflict: two threads access one variable, and at least one of them writes it. */
final class Conflicts {
    /** An event is compared with at most this many earlier events of its object, so that a long loop over an array takes linear time. */
    private static final int COMPARISONS_MAX = 512;

    private final Map<Integer, Target> targets = new LinkedHashMap<>();

    /** The sum of the hashes of all events. The hash of an event depends on the conflicting events that have preceded it. */
    long signature;

    /** The sums of the hashes of some events. */
    private static final class History {
        long writes;
        long reads;

        long seenBy(Event event) {
            return writes + (event.writes ? reads : 0);
        }

        void add(Event event, long hash) {
            writes += event.writes ? hash : 0;
            reads += event.writes ? 0 : hash;
        }
    }

    /** An accessed object. */
    static final class Target {
        /** The events since the last planned switch that are not yet known to race. */
        private final List<Event> open = new ArrayList<>();

        private final Map<Integer, History> parts = new LinkedHashMap<>();
        private final History ofAnyPart = new History();
        private final History all = new History();

        /** Has a bit for each thread that has accessed the object. */
        private long threads;

        boolean isShared() {
            return Long.bitCount(threads) > 1;
        }
    }

    /** @param object the number of the accessed object */
    void add(Event event, int object) {
        Target target = targets.computeIfAbsent(object, any -> new Target());
        target.threads |= 1L << event.thread;
        event.target = target;
        List<Event> open = target.open;
        boolean isAny = event.part == SiteHooks.ANY_PART;
        for (int i = open.size() - 1, end = Math.max(0, open.size() - COMPARISONS_MAX); i >= end; i--) {
            Event earlier = open.get(i);
            if ((earlier.writes || event.writes)
                    && (isAny || earlier.part == event.part || earlier.part == SiteHooks.ANY_PART)
                    && !earlier.isOfSameThread(event)) {
                earlier.conflictsWith(event);
                if (earlier.place.promise == Event.Promise.RACE) {
                    open.remove(i);
                }
            }
        }
        open.add(event);

        History own = isAny ? target.ofAnyPart : target.parts.computeIfAbsent(event.part, any -> new History());
        long seen = isAny ? target.all.seenBy(event) : own.seenBy(event) + target.ofAnyPart.seenBy(event);
        long hash = Mixer.mix(event.site.key + Mixer.mix(31L * event.site.machine + event.thread) + seen);
        own.add(event, hash);
        target.all.add(event, hash);
        signature += hash;
    }

    /** Forgets the open events, because no further switch may precede a planned one. */
    void switched() {
        targets.values().forEach(target -> target.open.clear());
    }
}
