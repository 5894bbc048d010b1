package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.cause.InjectedFault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the times at which a fault hits the same code in another run. Removing a fault shifts everything after it, so a later fault would miss its
 * target if it kept its time.
 */
final class FaultAnchors {
    private FaultAnchors() {}

    /** Returns the last activity before a fault that the fault can affect. */
    static Optional<Activity> anchorOf(TimedFault fault, Chronicle run) {
        return Lists.reverse(InjectedFault.of(fault, run).affectedIn(run)).stream()
                .filter(activity -> activity.time() < fault.at() && FaultVariants.isMovable(fault.fault()))
                .findFirst();
    }

    static boolean isSameCode(Activity one, Activity other) {
        return one.kind() == other.kind()
                && one.machine() == other.machine()
                && one.origin().frames().equals(other.origin().frames());
    }

    /**
     * Returns the fault at a few times in the target run at which it follows the same code as in the original run, the most promising first.
     *
     * @param target a run without the fault
     */
    static List<TimedFault> moved(TimedFault fault, Chronicle original, Chronicle target) {
        Activity anchor = anchorOf(fault, original).orElse(null);
        InjectedFault injected = InjectedFault.of(fault, original);
        List<Activity> all = injected.affectedIn(target);
        List<Activity> matches = all.stream()
                .filter(activity -> anchor != null && isSameCode(activity, anchor))
                .toList();
        if (anchor == null || matches.isEmpty()) {
            return List.of();
        }
        long earlier = injected.affectedIn(original).stream()
                .filter(activity -> activity.time() < anchor.time() && isSameCode(activity, anchor))
                .count();
        Stream<Activity> withSameData = matches.stream()
                .filter(activity -> !anchor.text().isEmpty() && activity.text().equals(anchor.text()))
                .limit(1);
        Stream<Activity> byNumber = LongStream.of(earlier, matches.size() / 2, 1, 0)
                .mapToObj(number -> matches.get((int) Math.min(number, matches.size() - 1)));
        return Stream.concat(withSameData, byNumber)
                .distinct()
                .map(match -> new TimedFault(after(match, fault.at() - anchor.time(), all), fault.fault()))
                .toList();
    }

    /** Returns the time at a delay after an activity, but before the next activity. */
    private static long after(Activity activity, long delay, List<Activity> all) {
        long gap = all.stream()
                .mapToLong(next -> next.time() - activity.time())
                .filter(distance -> distance > 0)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return activity.time() + (delay < gap ? delay : Math.max(1, gap / 2));
    }
}
