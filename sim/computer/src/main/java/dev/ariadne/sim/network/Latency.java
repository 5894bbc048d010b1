package dev.ariadne.sim.network;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * A bounded distribution of message delays in nanoseconds, defined by its quantile function. Each message consumes exactly one uniform random
 * number under any distribution, so changing the distribution does not change a message's quantile.
 */
public sealed interface Latency {
    /** Returns the delay at the given quantile, from 0 (inclusive) to 1 (exclusive). */
    long nanos(double share);

    /** The same delay for every message. */
    record Constant(long nanos) implements Latency {
        public Constant {
            checkNanos(nanos);
        }

        @Override
        public long nanos(double share) {
            return nanos;
        }
    }

    /** A uniform distribution over a range of delays. */
    record Uniform(long minNanos, long maxNanos) implements Latency {
        public Uniform {
            checkRange(minNanos, maxNanos);
        }

        @Override
        public long nanos(double share) {
            return minNanos + (long) (share * (maxNanos - minNanos + 1));
        }
    }

    /** A minimum delay plus an exponentially distributed delay, capped at a maximum. */
    record Exponential(long minNanos, long meanAddedNanos, long maxNanos) implements Latency {
        public Exponential {
            checkRange(minNanos, maxNanos);
            checkRange(meanAddedNanos, maxNanos);
        }

        @Override
        public long nanos(double share) {
            return Math.min(maxNanos, minNanos - (long) (meanAddedNanos * StrictMath.log(1 - share)));
        }
    }

    /**
     * A bounded Pareto distribution. Of the messages whose delay exceeds any given value, a fixed fraction also exceeds
     * twice that value.
     *
     * @param alpha how fast the tail decays; at 1 or less, the tail dominates the mean
     */
    record HeavyTail(long minNanos, double alpha, long maxNanos) implements Latency {
        public HeavyTail {
            checkRange(minNanos, maxNanos);
            checkArgument(minNanos > 0, "the least delay of a heavy tail must be positive");
            checkArgument(alpha > 0 && alpha <= 100, "alpha must be above 0 and at most 100, is %s", alpha);
        }

        @Override
        public long nanos(double share) {
            double beyond = 1 - share * (1 - StrictMath.pow((double) minNanos / maxNanos, alpha));
            return Math.min(maxNanos, (long) (minNanos * StrictMath.pow(beyond, -1 / alpha)));
        }
    }

    /** A mixture that uses {@code other} with probability {@code otherChance}, and {@code usual} otherwise. */
    record Bimodal(Latency usual, Latency other, double otherChance) implements Latency {
        public Bimodal {
            checkArgument(otherChance >= 0 && otherChance <= 1, "otherChance must be from 0 to 1, is %s", otherChance);
        }

        @Override
        public long nanos(double share) {
            double usualChance = 1 - otherChance;
            return share < usualChance
                    ? usual.nanos(share / usualChance)
                    : other.nanos(Math.min((share - usualChance) / otherChance, BELOW_ONE));
        }
    }

    /** The largest valid quantile. Values that round up to 1 are clamped to it. */
    double BELOW_ONE = 1 - 0x1.0p-53;

    private static void checkNanos(long nanos) {
        checkArgument(nanos >= 0, "a delay must not be negative, but it is %s ns", nanos);
    }

    private static void checkRange(long min, long max) {
        checkArgument(
                min >= 0 && min <= max && max <= 1L << 56,
                "invalid delay range of %s to %s ns: the minimum must be between 0 and the maximum, and the maximum must be at most 2^56 ns (about two years)",
                min,
                max);
    }
}
