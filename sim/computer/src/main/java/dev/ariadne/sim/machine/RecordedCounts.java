package dev.ariadne.sim.machine;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The numbers of operations that machines have passed to the checker's {@code Recorder}. */
@Internal
public record RecordedCounts(long invoked, long succeeded, long failed) {
    public static final RecordedCounts NONE = new RecordedCounts(0, 0, 0);

    public RecordedCounts plus(RecordedCounts other) {
        return new RecordedCounts(invoked + other.invoked, succeeded + other.succeeded, failed + other.failed);
    }

    public long indeterminate() {
        return invoked - succeeded - failed;
    }
}
