package dev.ariadne.scenarios.node;

import java.time.Duration;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Records the times at which a cluster acknowledges the writes of its {@link PacedWriter}s. All times are simulated nanoseconds. */
public final class Throughput {
    /** The longest time for which a sick minority may halve the throughput. */
    public static final Duration HALVED_MAX = Duration.ofSeconds(10);

    private static final long SECOND = 1_000_000_000L;

    /** The number of acknowledgements at each time. */
    private final TreeMap<Long, Integer> acknowledgements = new TreeMap<>();

    void acknowledged(long time) {
        acknowledgements.merge(time, 1, Integer::sum);
    }

    /** Returns the number of writes in the second that ends at the given time. */
    public int perSecond(long end) {
        return acknowledgements.subMap(end - SECOND, false, end, true).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /** Returns the number of seconds of an interval in which the throughput was at most half of the given one. */
    public long halvedSeconds(long from, long to, int usualPerSecond) {
        return secondsOf(from, to)
                .filter(end -> 2 * perSecond(end) <= usualPerSecond)
                .count();
    }

    /** Returns the longest part of an interval in which no write was acknowledged. */
    public Duration longestGap(long from, long to) {
        long longest = 0;
        long previous = from;
        for (long time : acknowledgements.subMap(from, to).keySet()) {
            longest = Math.max(longest, time - previous);
            previous = time;
        }
        return Duration.ofNanos(Math.max(longest, to - previous));
    }

    /** Compares the writes in each second of an interval with the usual number. */
    public String describe(long from, long to, int usualPerSecond) {
        return "the writes per second were "
                + secondsOf(from, to).mapToObj(this::perSecond).toList() + " instead of " + usualPerSecond;
    }

    private static LongStream secondsOf(long from, long to) {
        return LongStream.iterate(from + SECOND, end -> end <= to, end -> end + SECOND);
    }
}
