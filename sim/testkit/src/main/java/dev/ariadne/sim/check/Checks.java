package dev.ariadne.sim.check;

import dev.ariadne.sim.process.NameCounts;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The checks of one run. A check never throws and does not affect the run; the caller polls {@link #violation} and stops the run.
 *
 * <p>All calls with the same name are one check. An {@code always} check is reached when it is evaluated, and a {@code sometimes} check
 * when its condition is true.
 */
@Internal
public final class Checks {
    private final Alarms alarms;
    private final NameCounts reached = new NameCounts();

    public Checks(Alarms alarms) {
        this.alarms = alarms;
    }

    public Alarms alarms() {
        return alarms;
    }

    /** Declares checks in advance, so that a check is reported as not reached even if it is never called. */
    public void declare(String... names) {
        for (String name : names) {
            reached.count(name, false);
        }
    }

    /** Checks a condition that must be true at every call. The first condition that is false becomes the run's violation. */
    public void always(String name, boolean condition, Supplier<String> detail) {
        reached.count(name, true);
        if (!condition) {
            violated(name, detail.get(), new AssertionError(name));
        }
    }

    /** Records a condition that should be true at some call in some run. */
    public void sometimes(String name, boolean condition) {
        reached.count(name, condition);
    }

    /** Ignores later violations whose name or detail contains the given text. */
    public void passOver(String text) {
        alarms.settings.ignored.putIfAbsent(text, 0L);
        alarms.remarks.add(new Gap(Gap.Kind.TURNED_OFF, "The test ignores the failures that contain \"" + text + "\""));
    }

    /** Returns the number of ignored violations for each text given to {@link #passOver}. */
    public SortedMap<String, Long> passedOver() {
        return new TreeMap<>(alarms.settings.ignored);
    }

    /** Reports a violation that the caller has found. Only the first violation of a run is kept. */
    public void violated(String name, String detail, Throwable cause) {
        alarms.add(name, detail, cause, null, /* isFatal= */ true);
    }

    /** Removes the violation, so that a more important one can take its place. */
    public void withdrawViolation() {
        alarms.withdrawEnd();
    }

    /** Returns the first violation, or null if there is none. */
    public @Nullable Violation violation() {
        Observation end = alarms.end();
        return end == null ? null : end.violation();
    }

    /**
     * Returns the exception that caused the violation, or an exception that carries the violation's stack trace.
     * Returns null if there is no violation.
     */
    public @Nullable Throwable where() {
        Observation end = alarms.end();
        return end == null ? null : end.where();
    }

    /** Returns how often each check was reached, including the checks that were never reached. */
    public SortedMap<String, Long> reached() {
        return reached.byName();
    }
}
