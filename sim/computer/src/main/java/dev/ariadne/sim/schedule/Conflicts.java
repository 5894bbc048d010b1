package dev.ariadne.sim.schedule;

import dev.ariadne.sim.hook.thread.SiteHooks;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the events of a run that conflict: two threads access one variable, and at least one of them writes it. */
final class Conflicts {
    /** An event is compared with at most this many groups of its object, so that a long loop over an array takes linear time. */
    private static final int GROUPS_MAX = 512;

    private final Map<Integer, Target> targets = new LinkedHashMap<>();

    /** The sum of the hashes of all events. The hash of an event depends on the conflicting events that have preceded it. */
    long signature;

    /** The events of one thread that access a variable in the same way, and are not yet known to race. */
    private static final class Group {
        final Event first;
        final List<Event> events = new ArrayList<>();

        /** The latest conflicting event, which has been compared with this many of the events. */
        @Nullable
        Event rival;

        int compared;

        Group(Event first) {
            this.first = first;
        }

        boolean admits(Event event) {
            return first.isOfSameThread(event)
                    && first.writes == event.writes
                    && Arrays.equals(first.locks, event.locks);
        }

        void compareWith(Event later) {
            if (!(first.writes || later.writes) || first.isOfSameThread(later) || first.sharesLockWith(later)) {
                return;
            }
            List<Event> due = events.subList(rival != null && rival.conflictsLike(later) ? compared : 0, events.size());
            due.forEach(earlier -> earlier.conflictsWith(later));
            due.removeIf(earlier -> earlier.place.promise == Event.Promise.RACE);
            rival = later;
            compared = events.size();
        }
    }

    /** The events of a variable, and the sums of their hashes. */
    static final class History {
        final List<Group> open = new ArrayList<>();
        long writes;
        long reads;

        /** Has a bit for each thread that has accessed the variable. */
        long threads;

        List<Group> latestGroups() {
            return open.size() <= GROUPS_MAX ? open : open.subList(open.size() - GROUPS_MAX, open.size());
        }

        void compareWith(Event later) {
            for (Group group : latestGroups()) {
                group.compareWith(later);
            }
        }

        long seenBy(Event event) {
            return writes + (event.writes ? reads : 0);
        }

        void add(Event event, long hash) {
            threads |= 1L << event.thread;
            writes += event.writes ? hash : 0;
            reads += event.writes ? 0 : hash;
        }
    }

    /** An accessed object. */
    static final class Target {
        private final Map<Integer, History> parts = new LinkedHashMap<>();
        private final History ofAnyPart = new History();
        private final History all = new History();

        boolean isShared() {
            return Long.bitCount(all.threads) > 1;
        }

        /** Returns whether the order of the accesses to a variable has mattered in this run. */
        boolean isContended(History variable) {
            History own = variable.equals(ofAnyPart) ? all : variable;
            return Long.bitCount(own.threads | ofAnyPart.threads) > 1 && (own.writes != 0 || ofAnyPart.writes != 0);
        }

        private Group groupOf(Event event, History variable) {
            for (Group group : variable.latestGroups()) {
                if (group.admits(event)) {
                    return group;
                }
            }
            Group group = new Group(event);
            variable.open.add(group);
            all.open.add(group);
            return group;
        }
    }

    /** @param object the number of the accessed object */
    void add(Event event, int object) {
        Target target = targets.computeIfAbsent(object, any -> new Target());
        boolean isAny = event.part == SiteHooks.ANY_PART;
        History own = isAny ? target.ofAnyPart : target.parts.computeIfAbsent(event.part, any -> new History());
        if (isAny) {
            target.all.compareWith(event);
        } else {
            own.compareWith(event);
            target.ofAnyPart.compareWith(event);
        }
        target.groupOf(event, own).events.add(event);

        long seen = isAny ? target.all.seenBy(event) : own.seenBy(event) + target.ofAnyPart.seenBy(event);
        long hash = Mixer.mix(event.site.key + Mixer.mix(31L * event.site.machine + event.thread) + seen);
        own.add(event, hash);
        target.all.add(event, hash);
        signature += hash;
        event.hash += hash;
        event.target = target;
        event.variable = own;
    }
}
