package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Moves a fault earlier and later until the run passes. A position is an instant at which the program acts, and a variant begins the fault just after
 * that instant.
 */
final class WindowSearch {
    /** The search tries every position up to this distance, so that it does not jump into the window of the next request. */
    private static final int NEAR = 4;

    /** Runs the plan with the fault at another time. */
    interface Mover {
        /** @param isNear whether only a few positions lie between the time and that of the original fault */
        Reruns.Result moveTo(long time, boolean isNear);
    }

    private final List<List<Activity>> positions;
    private final Mover mover;
    private final Map<Integer, Reruns.Result> results = new TreeMap<>();

    /** The first position after the original fault. */
    private final int next;

    private WindowSearch(List<Activity> activities, long time, Mover mover) {
        Map<Long, List<Activity>> byTime = new TreeMap<>();
        activities.forEach(activity -> byTime.computeIfAbsent(activity.time(), any -> new ArrayList<>())
                .add(activity));
        positions = List.copyOf(byTime.values());
        next = (int) positions.stream().filter(at -> at.get(0).time() < time).count();
        this.mover = mover;
    }

    /**
     * @param activities those of the run without the fault
     * @param time a time at which the fault causes the failure
     */
    static HitWindow find(List<Activity> activities, long time, Mover mover) {
        return new WindowSearch(activities, time, mover).find();
    }

    private HitWindow find() {
        int early = firstPassing(next, -1);
        int late = firstPassing(next - 1, 1);
        early = nearestRepetition(early, late, next - 1, -1);
        late = nearestRepetition(late, early, next, 1);
        // A call takes effect before it completes, so the fault may have hit the first call of the window.
        int first = early + 1 == late ? early : early + 1;
        boolean hasStart = early >= 0 && first < positions.size();
        List<Activity> inside = positions.subList(hasStart ? first + 1 : 0, late < 0 ? positions.size() : late).stream()
                .flatMap(List::stream)
                .toList();
        return new HitWindow(hasStart ? mainActivity(first) : null, late < 0 ? null : mainActivity(late), inside);
    }

    /** Returns the nearest passing position in one direction, or -1 if none is found. The start is assumed to fail. */
    private int firstPassing(int start, int direction) {
        int end = direction < 0 ? start : positions.size() - 1 - start;
        int failing = 0;
        int other = -1;
        for (int distance = 1; other < 0 && failing < end; distance = distance < NEAR ? distance + 1 : 3 * distance) {
            int tried = Math.min(distance, end);
            if (failsAt(start + direction * tried)) {
                failing = tried;
            } else {
                other = tried;
            }
        }
        while (other - failing > 1) {
            int middle = (failing + other) / 2;
            if (failsAt(start + direction * middle)) {
                failing = middle;
            } else {
                other = middle;
            }
        }
        int position = start + direction * other;
        return other > 0 && isKnown(position) ? position : -1;
    }

    /**
     * Returns the repetition of an edge in the fault's own iteration of a loop, if the run passes there too. The search can jump over the short
     * passing part of an iteration, and find the edge in another one. If an inner loop repeats the edge, its first and last passes are tried.
     */
    private int nearestRepetition(int edge, int opposite, int start, int direction) {
        List<Integer> repetitions = new ArrayList<>();
        for (int position = start; edge >= 0 && (edge - position) * direction >= 0; position += direction) {
            if (isSameCall(position, edge)) {
                repetitions.add(position);
            } else if (opposite >= 0 && isSameCall(position, opposite) && !repetitions.isEmpty()) {
                break;
            }
        }
        return repetitions.isEmpty()
                ? edge
                : IntStream.of(repetitions.get(0), repetitions.get(repetitions.size() - 1))
                        .filter(position -> !failsAt(position) && isKnown(position))
                        .findFirst()
                        .orElse(edge);
    }

    private boolean isSameCall(int position, int other) {
        return Places.isSameStack(mainActivity(position), mainActivity(other));
    }

    private boolean isKnown(int position) {
        return results.getOrDefault(position, Reruns.Result.UNKNOWN) != Reruns.Result.UNKNOWN;
    }

    private boolean failsAt(int position) {
        long time = positions.get(position).get(0).time() + 1;
        return results.computeIfAbsent(position, any -> mover.moveTo(time, Math.abs(position - next) <= 2 * NEAR))
                == Reruns.Result.FAILS;
    }

    private Activity mainActivity(int position) {
        List<Activity> all = positions.get(position);
        return all.stream()
                .filter(activity -> activity.kind().isEffect())
                .findFirst()
                .orElse(all.get(0));
    }
}
