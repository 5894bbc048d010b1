package dev.ariadne.scenarios.machines.store;

import java.time.Duration;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Records when the writes of a load succeed. All times are simulated nanoseconds, and an interval excludes its start. */
public final class Throughput {
    private static final long SECOND = 1_000_000_000L;

    private final TreeMap<Long, Integer> successes = new TreeMap<>();

    void addSuccess(long end) {
        successes.merge(end, 1, Integer::sum);
    }

    /** Returns the number of successes in the second that ends at the given time. */
    public int perSecond(long end) {
        return successes.subMap(end - SECOND, false, end, true).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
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
        for (long end : successes.subMap(from, to).keySet()) {
            longest = Math.max(longest, end - previous);
            previous = end;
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
