package dev.ariadne.sim.engine.search;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Reseed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Estimates when a failure became inevitable. It continues the failing run from several points in time, with different random choices and faults.
 *
 * @param runs the number of continuations from each moment
 * @param moments in order of time; the first is the start of the run
 * @param failedAt the time of the failure
 */
public record Inevitability(int runs, List<Moment> moments, long failedAt) {
    /** The minimum number of runs that is needed for a plot. */
    public static final int RUNS_MIN = 12;

    private static final int MOMENTS = 16;
    private static final int PER_MOMENT_MIN = 4;
    private static final long RESOLUTION_NANOS = 1_000;

    /** A time in nanoseconds, and how many of the continuations from it failed in the same way. */
    public record Moment(long at, int failed) {}

    public Inevitability {
        moments = List.copyOf(moments);
    }

    /**
     * Samples the start of the run, and then repeatedly divides the interval in which the share of failures rises most.
     *
     * @param runsMax the total number of runs
     * @param failures performs runs, and returns how many of them fail in the same way as the plan
     */
    public static Inevitability of(Plan plan, long failedAt, int runsMax, ToIntFunction<List<RunSpec>> failures) {
        checkArgument(runsMax >= RUNS_MIN, "the analysis needs at least %s runs, but got %s", RUNS_MIN, runsMax);
        int runs = Math.max(PER_MOMENT_MIN, runsMax / MOMENTS);
        TreeMap<Long, Integer> failed = new TreeMap<>();
        for (long at = 1; at > 0 && (failed.size() + 1) * runs <= runsMax; at = next(plan, failed, failedAt, runs)) {
            long from = at;
            // The salts differ from those of the plan's own reseeds, which are not negative.
            List<RunSpec> specs = IntStream.rangeClosed(1, runs)
                    .mapToObj(run -> RunSpec.continuing(plan, new Reseed(from, -(long) failed.size() * runs - run)))
                    .toList();
            failed.put(at, failures.applyAsInt(specs));
        }
        List<Moment> moments = failed.entrySet().stream()
                .map(moment -> new Moment(moment.getKey(), moment.getValue()))
                .toList();
        return new Inevitability(runs, moments, failedAt);
    }

    /** Returns the next moment to sample, or 0 if there is none. */
    private static long next(Plan plan, TreeMap<Long, Integer> failed, long failedAt, int runs) {
        long best = 0;
        int bestRise = 0;
        for (Map.Entry<Long, Integer> from : failed.entrySet()) {
            Map.Entry<Long, Integer> higher = failed.higherEntry(from.getKey());
            long until = higher == null ? failedAt : higher.getKey();
            int rise = (higher == null ? runs : higher.getValue()) - from.getValue();
            if (rise > 0 && rise >= bestRise && until - from.getKey() > RESOLUTION_NANOS) {
                best = between(plan, from.getKey(), until);
                bestRise = rise;
            }
        }
        return best;
    }

    /**
     * Chooses a time in an interval. It prefers the instants just before and after a fault to the midpoint, because the failure rate often jumps
     * there.
     */
    private static long between(Plan plan, long from, long until) {
        List<Long> edges = plan.faults().stream()
                .flatMap(fault -> List.of(fault.at(), fault.at() + 1).stream())
                .filter(edge -> edge > from && edge < until)
                .toList();
        return edges.isEmpty() ? from + (until - from) / 2 : edges.get(edges.size() / 2);
    }

    /** Returns the index of the first moment such that all continuations failed, both from that moment and from every later one. */
    public int firstCertain() {
        int first = moments.size();
        while (first > 0 && moments.get(first - 1).failed() == runs) {
            first--;
        }
        return first;
    }
}
