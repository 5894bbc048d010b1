package dev.ariadne.sim.check;

import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Something that a passing run does not cover. A gap is an entry of the list "Not checked", and never fails a test.
 *
 * @param key is equal for the gaps that the list shows as one entry
 * @param tally is null unless the entry counts events
 */
@Internal
public record Gap(
        Kind kind, String key, String description, @Nullable Tally tally) {
    /** A number of events, and the description of any such number. */
    public record Tally(long count, LongFunction<String> wording) {}

    /** The kinds are declared in the order of their importance. */
    public enum Kind {
        TURNED_OFF,
        OMITTED_RUNS,
        OMITTED_FAULTS,
        UNOBSERVED_DATA,
        /** No run has had some event; see {@link #ofAllRuns}. */
        MISSING_EVENT,
        /** The run differs from what the test has requested, or from a real computer. */
        LIMIT,
        SHARED_ENUM,
        MAPPED_FILE,
        UNREACHED_THRESHOLD,
        UNCALLED_METHODS,
        WORKLOAD;

        /** Returns whether most tests have such gaps, so that the console omits them. */
        public boolean isCommon() {
            return compareTo(MAPPED_FILE) >= 0;
        }
    }

    public Gap(Kind kind, String description) {
        this(kind, description, description);
    }

    public Gap(Kind kind, String key, String description) {
        this(kind, key, description, null);
    }

    public static Gap counting(Kind kind, String key, long count, LongFunction<String> wording) {
        return new Gap(kind, key, wording.apply(count), new Tally(count, wording));
    }

    /** Returns a gap that any run can close. Its tally counts the runs that have done so. */
    public static Gap ofAllRuns(String description, boolean isOpen) {
        return counting(Kind.MISSING_EVENT, description, isOpen ? 0 : 1, any -> description);
    }

    /** Returns whether the list must omit this entry. */
    public boolean isClosed() {
        return kind == Kind.MISSING_EVENT && tally != null && tally.count > 0;
    }

    /** Returns the entry for this gap and a later one with the same key. */
    public Gap plus(Gap later) {
        return tally == null || later.tally == null
                ? this
                : counting(kind, key, tally.count + later.tally.count, tally.wording);
    }
}
