package dev.ariadne.sim.story;

import dev.ariadne.sim.story.TimelineEntry.ActivityKey;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first entries in which two runs differ. A key is null if its run has no such entry.
 *
 * <p>Runs with machines are compared by their programs' activities, regardless of time, because the simulator's events differ as soon as a
 * packet is delayed.
 */
record DifferingEntries(@Nullable EntryKey first, @Nullable EntryKey second) {
    static final DifferingEntries NONE = new DifferingEntries(null, null);

    static DifferingEntries of(Chronicle one, Chronicle other) {
        if (one.activities().isEmpty() || other.activities().isEmpty()) {
            int number = Arrays.mismatch(one.events().toArray(), other.events().toArray()) + 1;
            return number == 0 ? NONE : new DifferingEntries(new EventKey(number), new EventKey(number));
        }
        List<Activity> left = comparable(one);
        List<Activity> right = comparable(other);
        int index = 0;
        while (index < left.size() && index < right.size() && isSame(left.get(index), right.get(index))) {
            index++;
        }
        return new DifferingEntries(keyAt(left, index), keyAt(right, index));
    }

    /** Omits the steps of threads, which are recorded only near a hold, even before it. */
    private static List<Activity> comparable(Chronicle run) {
        return run.activities().stream()
                .filter(activity -> activity.kind() != Activity.Kind.STEP)
                .toList();
    }

    private static boolean isSame(Activity one, Activity other) {
        return one.machine() == other.machine()
                && one.kind() == other.kind()
                && one.target().equals(other.target())
                && one.bytes() == other.bytes()
                && one.text().equals(other.text())
                && one.origin().line().equals(other.origin().line());
    }

    private static @Nullable EntryKey keyAt(List<Activity> activities, int index) {
        return index < activities.size() ? new ActivityKey(activities.get(index).number()) : null;
    }
}
