package dev.ariadne.sim.check;

import static dev.ariadne.sim.check.GenericCheck.CAPACITY;
import static dev.ariadne.sim.check.GenericCheck.GROWTH;
import static dev.ariadne.sim.check.GenericCheck.LEAK;
import static dev.ariadne.sim.check.GenericCheck.RECOVERY;
import static dev.ariadne.sim.check.GenericCheck.SWALLOWED_ASSERTION;
import static dev.ariadne.sim.check.GenericCheck.UNFINISHED_OPERATION;

import com.google.common.collect.ImmutableSetMultimap;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Recognizes the alarms that only restate an earlier observation of their run. */
@Internal
public final class Consequences {
    /** The keys are earlier checks, and the values are the later checks that they explain. */
    private static final ImmutableSetMultimap<GenericCheck, GenericCheck> EXPLAINED =
            ImmutableSetMultimap.<GenericCheck, GenericCheck>builder()
                    // An operation that ends at a failed assertion may leave its resources behind.
                    .putAll(SWALLOWED_ASSERTION, CAPACITY, LEAK, GROWTH)
                    // A system that has not recovered uses few connections, and is not idle as usual.
                    .putAll(RECOVERY, CAPACITY, GROWTH)
                    // An operation that never ends keeps its resources.
                    .putAll(UNFINISHED_OPERATION, LEAK, GROWTH)
                    .build();

    /** The checks that one long wait can trip in turn. */
    private static final Set<GenericCheck> OF_WAITS = EnumSet.of(
            GenericCheck.TIME_LIMIT, GenericCheck.MISSING_TIMEOUT, GenericCheck.BUSY_LOOP, UNFINISHED_OPERATION);

    private Consequences() {}

    /** Returns whether an alarm is implied by the earlier observation of another check, or has the same evidence. */
    public static boolean explains(Observation earlier, Observation later) {
        GenericCheck first = earlier.abandonsOperation() ? SWALLOWED_ASSERTION : earlier.check();
        if (first == null || later.check() == null || later.isFatal() || first == later.check()) {
            return false;
        }
        return EXPLAINED.containsEntry(first, later.check())
                || (first == GenericCheck.PROGRAMMING_ERROR
                        && areAlike(earlier.where().getCause(), later.where().getCause()))
                || (OF_WAITS.containsAll(List.of(first, later.check()))
                        && haveSameLines(earlier.where(), later.where()));
    }

    /** A run keeps only the first of several equal exceptions, so their identities cannot be compared. */
    private static boolean areAlike(@Nullable Throwable one, @Nullable Throwable other) {
        return one != null && other != null && one.getClass() == other.getClass() && haveSameLines(one, other);
    }

    private static boolean haveSameLines(Throwable one, Throwable other) {
        return !linesOf(one).isEmpty() && linesOf(one).equals(linesOf(other));
    }

    private static List<String> linesOf(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                .toList();
    }
}
