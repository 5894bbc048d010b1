package dev.ariadne.sim.check;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Recognizes the alarms that only restate a finding past which the run has continued. */
@Internal
public final class Consequences {
    /** The checks that one long wait can trip in turn. */
    private static final Set<GenericCheck> OF_WAITS = EnumSet.of(
            GenericCheck.TIME_LIMIT,
            GenericCheck.MISSING_TIMEOUT,
            GenericCheck.BUSY_LOOP,
            GenericCheck.UNFINISHED_OPERATION,
            GenericCheck.STUCK_THREAD);

    /** The latest finding of each check. */
    private final Map<GenericCheck, Alarm> findings = new EnumMap<>(GenericCheck.class);

    /** Adds a finding that the run will report at its end. */
    void add(GenericCheck check, Alarm finding) {
        findings.put(check, finding);
    }

    /** Returns whether an alarm is implied by the finding of another check, or has the same evidence. */
    boolean include(GenericCheck check, StackTraceElement[] stack, @Nullable Throwable cause) {
        return findings.entrySet().stream()
                .filter(earlier -> earlier.getKey() != check)
                .anyMatch(earlier -> impliedBy(earlier.getKey()).contains(check)
                        || (cause != null && cause == earlier.getValue().getCause())
                        || (OF_WAITS.containsAll(List.of(earlier.getKey(), check))
                                && haveSameLines(earlier.getValue().getStackTrace(), stack)));
    }

    /** Returns whether a finding already reports an exception. */
    public boolean include(Throwable thrown) {
        return findings.values().stream().anyMatch(finding -> finding.getCause() == thrown);
    }

    /** An operation that never ends keeps its resources, and a system that has not recovered is not idle in the usual way. */
    private static Set<GenericCheck> impliedBy(GenericCheck check) {
        return switch (check) {
            case UNFINISHED_OPERATION ->
                EnumSet.of(GenericCheck.LEAK, GenericCheck.GROWTH, GenericCheck.TRAFFIC_COLLAPSE);
            case RECOVERY -> EnumSet.of(GenericCheck.STUCK_THREAD, GenericCheck.GROWTH);
            default -> EnumSet.noneOf(GenericCheck.class);
        };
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
