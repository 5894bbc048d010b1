package dev.ariadne.sim.workload.load;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/**
 * Records when the operations of a load end, so that a check can compare the service in one interval with the usual service. All times are
 * simulated nanoseconds, and an interval excludes its start and ends now.
 */
public final class Outcomes {
    /** In the order in which the operations ended. */
    private final List<Outcome> all = new ArrayList<>();

    private record Outcome(long end, long nanos, boolean isSuccess) {}

    /** The operations of an interval. A late success counts as a failure. */
    public record Share(long successes, long all) {
        public long perMille() {
            return all == 0 ? 0 : 1_000 * successes / all;
        }
    }

    void add(long start, long end, boolean isSuccess) {
        all.add(new Outcome(end, end - start, isSuccess));
    }

    private Stream<Outcome> after(long from) {
        return Lists.reverse(all).stream().takeWhile(outcome -> outcome.end > from);
    }

    /** @param lateNanos the duration from which a success is late */
    public Share share(long from, long lateNanos) {
        return new Share(
                after(from)
                        .filter(outcome -> outcome.isSuccess && outcome.nanos < lateNanos)
                        .count(),
                after(from).count());
    }

    /** Returns the durations of the operations that began at or after the given time, and have ended. */
    public LongSummaryStatistics durationsSince(long start) {
        return after(start - 1)
                .filter(outcome -> outcome.end - outcome.nanos >= start)
                .mapToLong(Outcome::nanos)
                .summaryStatistics();
    }
}
