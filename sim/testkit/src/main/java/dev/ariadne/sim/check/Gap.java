package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Something that a passing run does not cover. A gap is an entry of the list "Not checked", and never fails a test.
 *
 * @param key is equal for the gaps that the list shows as one entry
 */
@Internal
public record Gap(Kind kind, String key, String description) {
    /** The kinds are declared in the order of their importance. */
    public enum Kind {
        TURNED_OFF,
        OMITTED_RUNS,
        OMITTED_FAULTS,
        UNOBSERVED_DATA,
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
}
