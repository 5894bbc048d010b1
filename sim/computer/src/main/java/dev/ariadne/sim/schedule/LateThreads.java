package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.World;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds all threads of one kind at their first switch point, until the other threads have blocked. Afterwards, all threads compete equally, so a consumer
 * can begin with a full buffer and several waiting producers. Threads are of one kind if they have the same first switch point.
 */
final class LateThreads implements Strategy {
    private final YieldingHolds holds;

    /** The position of the late kind, in the order in which the kinds appear. Most tests have two kinds. */
    private final int position;

    private final Set<Site> kinds = new LinkedHashSet<>();

    /** The first switch point of each thread. */
    private final Map<Long, Site> threads = new LinkedHashMap<>();

    private @Nullable Site lateKind;

    LateThreads(World world, Schedule schedule) {
        holds = new YieldingHolds(schedule);
        position = world.draws("schedule.late").nextInt(5) / 2;
    }

    @Override
    public long atPoint(Pass pass) {
        Site site = pass.site();
        if (pass.thread() == TimerRaces.TEST_THREAD
                || threads.putIfAbsent(Pass.key(site.machine, pass.thread()), site) != null) {
            return Schedule.NO_HOLD;
        }
        if (kinds.add(site) && kinds.size() == position + 1) {
            lateKind = site;
        }
        return site.equals(lateKind) && holds.arePossible()
                ? holds.holdWhile(
                        pass,
                        () -> pass.isAnyRunnable(other -> !site.equals(threads.get(Pass.key(site.machine, other)))))
                : Schedule.NO_HOLD;
    }
}
