package dev.ariadne.sim.workload.load;

import org.jspecify.annotations.Nullable;

/**
 * Watches a load. The load's threads call the methods about operations, with the hooks disabled. The test's thread calls the other methods, in the
 * order of their declaration.
 */
public interface LoadCheck {
    /** The load has begun an attempt that {@linkplain #operationEnded counts}. */
    default void operationBegan(Call call) {}

    /**
     * An attempt has returned or thrown.
     *
     * @param counts false for an attempt that deliberately overloads the service, and for one that ended at an assertion which the search already knows
     */
    default void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {}

    /**
     * An attempt that has ended has failed with anything but an assertion of the test.
     *
     * @param needsCause whether the attempt counts, and its exception is neither declared nor a programming error
     */
    default void operationFailed(Call call, Failure failure, boolean needsCause) {}

    /** The last operation has ended. The reference run omits this call. */
    default void loadEnded() {}

    /** The test has reached its end. An alarm from this method cannot hide a failed assertion. */
    default void testEnded() {}
}
