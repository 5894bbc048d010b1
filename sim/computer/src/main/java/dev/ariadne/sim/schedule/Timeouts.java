package dev.ariadne.sim.schedule;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the timeouts and timers of a run's programs, so that the sweep can choose outages just below and just above them. */
public final class Timeouts {
    private static final long MILLI = 1_000_000;
    private static final long SHORTEST_NANOS = 100 * MILLI;
    private static final long LONGEST_NANOS = 3_600_000 * MILLI;

    /** Each new entry costs a stack walk, and a program with random timeouts could have thousands. */
    private static final int ENTRIES_MAX = 500;

    private final Map<Long, Timeout> entries = new LinkedHashMap<>();

    /** The waits of one duration at one code site. */
    public static final class Timeout {
        private final long nanos;
        private final @Nullable StackTraceElement line;
        private long waits;
        private boolean hasExpired;

        private Timeout(long nanos, @Nullable StackTraceElement line) {
            this.nanos = nanos;
            this.line = line;
        }

        /** Returns the duration, rounded to two digits. */
        public long nanos() {
            return nanos;
        }

        /** Returns the innermost line of the user's code that waits, or null if the wait is in a thread of a library. */
        public @Nullable StackTraceElement line() {
            return line;
        }

        public long waits() {
            return waits;
        }

        public boolean hasExpired() {
            return hasExpired;
        }

        public void expired() {
            hasExpired = true;
        }
    }

    public static boolean isRelevant(long nanos) {
        return nanos >= SHORTEST_NANOS - MILLI && nanos <= LONGEST_NANOS;
    }

    /**
     * Counts a wait, and returns its entry, or null if there are too many entries.
     *
     * @param site the index of the thread's current code site
     * @param line is called only for a new entry
     */
    public @Nullable Timeout begin(int site, long nanos, Supplier<@Nullable StackTraceElement> line) {
        long rounded = round(nanos);
        long key = (long) site << 32 | rounded / MILLI;
        Timeout timeout = entries.get(key);
        if (timeout == null && entries.size() < ENTRIES_MAX) {
            timeout = new Timeout(rounded, line.get());
            entries.put(key, timeout);
        }
        if (timeout != null) {
            timeout.waits++;
        }
        return timeout;
    }

    /** Programs usually wait for the time that is left until a deadline, which is slightly less than their setting. */
    private static long round(long nanos) {
        long unit = MILLI;
        while (nanos / unit >= 100) {
            unit *= 10;
        }
        return (nanos + unit / 2) / unit * unit;
    }

    public Collection<Timeout> all() {
        return Collections.unmodifiableCollection(entries.values());
    }
}
