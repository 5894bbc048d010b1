package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;

/** An interval in nanoseconds on the monotonic clock, which all processes on a computer share. */
record TimeInterval(long from, long to) {
    TimeInterval {
        checkArgument(to - from >= 0, "from %s to %s", from, to);
    }

    long nanos() {
        return to - from;
    }

    boolean meets(TimeInterval other) {
        return from - other.to <= 0 && other.from - to <= 0;
    }

    /** Returns the smallest interval that contains both. */
    TimeInterval with(TimeInterval other) {
        return new TimeInterval(from - other.from < 0 ? from : other.from, to - other.to > 0 ? to : other.to);
    }

    /** Returns how much of this interval is covered by the given intervals, which must not overlap each other. */
    long covered(List<TimeInterval> others) {
        long sum = 0;
        for (TimeInterval other : others) {
            if (meets(other)) {
                sum += nanos() + other.nanos() - with(other).nanos();
            }
        }
        return sum;
    }
}
