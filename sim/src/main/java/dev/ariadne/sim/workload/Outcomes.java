package dev.ariadne.sim.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Records when the operations of a load end, so that a check can compare the service in one interval with the usual service. All times are
 * simulated nanoseconds, and an interval excludes its start.
 */
@Internal
public final class Outcomes {
    private static final long SECOND = 1_000_000_000L;

    private final TreeMap<Long, List<Outcome>> byEnd = new TreeMap<>();

    private record Outcome(long nanos, boolean isSuccess) {}

    /** The operations of an interval. A late success counts as a failure. */
    record Share(long successes, long all) {
        long perMille() {
            return all == 0 ? 0 : 1_000 * successes / all;
        }
    }

    public void add(long start, long end, boolean isSuccess) {
        byEnd.computeIfAbsent(end, any -> new ArrayList<>(1)).add(new Outcome(end - start, isSuccess));
    }

    private Stream<Outcome> between(long from, long to) {
        return byEnd.subMap(from, false, to, true).values().stream().flatMap(List::stream);
    }

    /** @param lateNanos the duration from which a success is late */
    Share share(long from, long to, long lateNanos) {
        return new Share(
                between(from, to)
                        .filter(outcome -> outcome.isSuccess && outcome.nanos < lateNanos)
                        .count(),
                between(from, to).count());
    }

    /** Returns the durations of the operations that began at or after the given time, and have ended. */
    LongSummaryStatistics durationsSince(long start) {
        return byEnd.tailMap(start).entrySet().stream()
                .flatMapToLong(ended -> ended.getValue().stream()
                        .mapToLong(Outcome::nanos)
                        .filter(nanos -> ended.getKey() - nanos >= start))
                .summaryStatistics();
    }

    long longest(long from, long to) {
        return between(from, to).mapToLong(Outcome::nanos).max().orElse(0);
    }

    /** Returns the number of successes in the second that ends at the given time. */
    public int perSecond(long end) {
        return (int) share(end - SECOND, end, Long.MAX_VALUE).successes;
    }

    /** Returns the number of seconds of an interval in which the throughput was at most half of the given one. */
    public long halvedSeconds(long from, long to, int usualPerSecond) {
        return secondsOf(from, to)
                .filter(end -> 2 * perSecond(end) <= usualPerSecond)
                .count();
    }

    /** Returns the longest part of an interval in which no operation succeeded. */
    public Duration longestGap(long from, long to) {
        long longest = 0;
        long previous = from;
        for (var ended : byEnd.subMap(from, to).entrySet()) {
            if (ended.getValue().stream().anyMatch(Outcome::isSuccess)) {
                longest = Math.max(longest, ended.getKey() - previous);
                previous = ended.getKey();
            }
        }
        return Duration.ofNanos(Math.max(longest, to - previous));
    }

    /** Compares the successes in each second of an interval with the usual number. */
    public String describe(long from, long to, int usualPerSecond) {
        return "the successes per second were "
                + secondsOf(from, to).mapToObj(this::perSecond).toList() + " instead of " + usualPerSecond;
    }

    private static LongStream secondsOf(long from, long to) {
        return LongStream.iterate(from + SECOND, end -> end <= to, end -> end + SECOND);
    }
}
