package dev.ariadne.sim.check;

import dev.ariadne.sim.schedule.Timeouts;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects a wait without a timeout in a process whose operations otherwise have one, such as a connect before a read with a timeout. A long
 * operation is not enough, because it may be retrying.
 */
final class MissingTimeouts {
    /** A shorter wait may be limited by the watchdog thread of a library, which this class cannot see. */
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(31);

    private long longestTimeout;

    /** Returns the description of a wait that is too long. */
    Optional<String> waited(long timeout, long nanos, long untimedNanos) {
        longestTimeout = Timeouts.isRelevant(timeout) ? Math.max(longestTimeout, timeout) : longestTimeout;
        return longestTimeout > 0 && untimedNanos > Math.max(LONG_WAIT_NANOS, 3 * longestTimeout)
                ? Optional.of("an operation waited for " + TimeUnit.NANOSECONDS.toSeconds(nanos)
                        + " s without a timeout, although its other waits time out within "
                        + Math.round(longestTimeout / 1e6) + " ms.")
                : Optional.empty();
    }
}
