package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An error or a gap that a run has seen, and that no check counts as a finding.
 *
 * @param key is equal for the errors that a summary lists as one
 */
@Internal
public record Tolerated(Kind kind, String key, String description) {
    /** The kinds are declared in the order of their importance. */
    public enum Kind {
        SHARED_ENUM,
        OMITTED_DISK_FAULTS,
        MAPPED_FILE,
        SWALLOWED_WRITE_ERROR,
        ATTEMPT_WITHOUT_FAULT,
        ERROR_LOG,
        UNREACHED_THRESHOLD,
        UNCALLED_METHODS,
        WORKLOAD_GAP,
        UNOBSERVED_DATA,
    }
}
