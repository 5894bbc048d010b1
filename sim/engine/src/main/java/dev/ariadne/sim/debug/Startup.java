package dev.ariadne.sim.debug;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The phase in which a process can restore its state. Times are nanoseconds of simulated time.
 *
 * @param firstRead the time at which the process first looked at a file or received data, if it did
 * @param end the time at which the process accepted its first connection, or else first received data, if it did
 */
record Startup(long start, OptionalLong firstRead, OptionalLong end) {
    /** Returns the startup of the process that a machine ran at the given time. */
    static Startup of(Chronicle run, int machine, long time) {
        List<Long> starts = run.events().stream()
                .filter(event -> event.is(EventKind.START) && event.subject() == machine)
                .map(Event::time)
                .toList();
        long start = starts.stream().filter(at -> at <= time).reduce(0L, Math::max);
        long next = starts.stream().filter(at -> at > time).reduce(Long.MAX_VALUE, Math::min);
        List<Activity> own = run.activities().stream()
                .filter(activity -> activity.machine() == machine && activity.time() >= start && activity.time() < next)
                .toList();
        OptionalLong accept = first(own, Set.of(Kind.ACCEPT));
        return new Startup(
                start,
                first(own, Set.of(Kind.READ, Kind.STAT, Kind.RECEIVE)),
                accept.isPresent() ? accept : first(own, Set.of(Kind.RECEIVE)));
    }

    private static OptionalLong first(List<Activity> activities, Set<Kind> kinds) {
        return activities.stream()
                .filter(activity -> kinds.contains(activity.kind()))
                .mapToLong(Activity::time)
                .findFirst();
    }

    boolean hasEndedAt(long time) {
        return time >= end.orElse(Long.MAX_VALUE);
    }

    /** A process without input works from its start. */
    boolean isWorkingAt(long time) {
        return time >= end.orElse(start);
    }

    boolean hasReadAt(long time) {
        return time >= firstRead.orElse(Long.MAX_VALUE);
    }
}
