package dev.ariadne.sim.check;

import static dev.ariadne.sim.check.GenericCheck.CAPACITY;
import static dev.ariadne.sim.check.GenericCheck.FAILURE_WITHOUT_FAULT;
import static dev.ariadne.sim.check.GenericCheck.GROWTH;
import static dev.ariadne.sim.check.GenericCheck.LEAK;
import static dev.ariadne.sim.check.GenericCheck.RECOVERY;
import static dev.ariadne.sim.check.GenericCheck.STUCK_THREAD;
import static dev.ariadne.sim.check.GenericCheck.SWALLOWED_ASSERTION;
import static dev.ariadne.sim.check.GenericCheck.TRAFFIC_COLLAPSE;
import static dev.ariadne.sim.check.GenericCheck.UNFINISHED_OPERATION;

import com.google.common.collect.ImmutableTable;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Recognizes the alarms that only restate a finding past which the run has continued. */
final class Consequences {
    /** The effect of a finding on a later check. */
    enum Effect {
        /** The check is off, and does not even run. */
        OFF,
        /** The check is off if the test fails anyway. It stays on after an accepted finding, because the test could otherwise pass although nothing works. */
        OFF_IN_FAILING_TEST,
        /** The check runs, but its alarm is a part of the finding. */
        MERGED
    }

    /** The rows are findings, and the columns are later checks. Any failed assertion of an operation has the row of a swallowed one. */
    private static final ImmutableTable<GenericCheck, GenericCheck, Effect> EFFECTS =
            ImmutableTable.<GenericCheck, GenericCheck, Effect>builder()
                    // An operation that ends at a failed assertion may leave its resources behind.
                    .put(SWALLOWED_ASSERTION, RECOVERY, Effect.OFF_IN_FAILING_TEST)
                    .put(SWALLOWED_ASSERTION, FAILURE_WITHOUT_FAULT, Effect.OFF_IN_FAILING_TEST)
                    .put(SWALLOWED_ASSERTION, CAPACITY, Effect.OFF)
                    .put(SWALLOWED_ASSERTION, LEAK, Effect.OFF)
                    .put(SWALLOWED_ASSERTION, GROWTH, Effect.OFF)
                    .put(SWALLOWED_ASSERTION, TRAFFIC_COLLAPSE, Effect.OFF)
                    // A system that has not recovered uses few connections, sends little, and is not idle as usual.
                    .put(RECOVERY, CAPACITY, Effect.OFF)
                    .put(RECOVERY, TRAFFIC_COLLAPSE, Effect.OFF)
                    .put(RECOVERY, STUCK_THREAD, Effect.MERGED)
                    .put(RECOVERY, GROWTH, Effect.MERGED)
                    // An operation that never ends keeps its resources.
                    .put(UNFINISHED_OPERATION, LEAK, Effect.MERGED)
                    .put(UNFINISHED_OPERATION, GROWTH, Effect.MERGED)
                    .put(UNFINISHED_OPERATION, TRAFFIC_COLLAPSE, Effect.MERGED)
                    .buildOrThrow();

    /** The checks that one long wait can trip in turn. */
    private static final Set<GenericCheck> OF_WAITS = EnumSet.of(
            GenericCheck.TIME_LIMIT,
            GenericCheck.MISSING_TIMEOUT,
            GenericCheck.BUSY_LOOP,
            UNFINISHED_OPERATION,
            STUCK_THREAD);

    private Consequences() {}

    static boolean turnsOff(GenericCheck finding, GenericCheck later, boolean testFails) {
        Effect effect = EFFECTS.get(finding, later);
        return effect == Effect.OFF || (effect == Effect.OFF_IN_FAILING_TEST && testFails);
    }

    /** Returns whether an alarm is implied by the finding of another check, or has the same evidence. */
    static boolean restates(Observation.OfCheck finding, Observation.OfCheck later) {
        Throwable cause = later.alarm().getCause();
        return finding.check() != later.check()
                && (EFFECTS.get(finding.check(), later.check()) == Effect.MERGED
                        || (cause != null && cause == finding.alarm().getCause())
                        || (OF_WAITS.containsAll(List.of(finding.check(), later.check()))
                                && haveSameLines(
                                        finding.alarm().getStackTrace(),
                                        later.alarm().getStackTrace())));
    }

    private static boolean haveSameLines(StackTraceElement[] one, StackTraceElement[] other) {
        return !linesOf(one).isEmpty() && linesOf(one).equals(linesOf(other));
    }

    private static List<String> linesOf(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                .toList();
    }
}
