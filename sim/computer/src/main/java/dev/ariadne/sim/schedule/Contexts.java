package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Mixer;
import java.util.LinkedHashMap;
import java.util.Map;

/** Computes {@link Event#context} without a stack walk. */
final class Contexts {
    private static final class Position {
        Site latest;

        /** The key of the latest site in another method. */
        long origin;

        Position(Site first) {
            latest = first;
        }
    }

    private final Map<Long, Position> threads = new LinkedHashMap<>();

    /** Must be called for each event, in order. */
    long of(Event event) {
        Site site = event.site;
        Position position = threads.computeIfAbsent(Pass.key(site.machine, event.thread), any -> new Position(site));
        StackTraceElement before = position.latest.code.frame();
        StackTraceElement now = site.code.frame();
        if (!before.getMethodName().equals(now.getMethodName())
                || !before.getClassName().equals(now.getClassName())) {
            position.origin = position.latest.key;
        }
        position.latest = site;
        return Mixer.mix(site.key + 31 * position.origin);
    }
}
