package dev.ariadne.sim.world;

import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An event of a run, with its cause.
 *
 * @param number the position among the run's events, from 1
 * @param cause the number of the event that caused it, or zero if no reported event did
 * @param time nanoseconds of simulated time
 * @param kind the name of the event's kind in traces, such as {@code arrive} or {@code crash}; use {@link #type} or {@link #is} to distinguish kinds
 * @param subject the process that acted
 * @param object the process that was affected, or the subject again
 * @param value the object that the text describes, such as a fault, or null if the event has only its text
 */
@Internal
public record Event(
        int number,
        int cause,
        long time,
        String kind,
        long subject,
        long object,
        String text,
        @Nullable Object value) {
    /** The text of a {@link EventKind#BOOT} event whose process has booted successfully. */
    public static final String BOOTED = "done";

    /**
     * The value of an event in which a process starts, pauses, resumes or ends.
     *
     * @param incarnation counts the starts of the process, from 1
     * @param reason says why the process ended; otherwise empty
     */
    public record Lifecycle(long incarnation, String reason, boolean isPowerLoss) {}

    /** The value of a {@link EventKind#VIOLATION}. */
    public record FailedCheck(String name, String detail) {}

    public Event(int number, int cause, long time, String kind, long subject, long object, String text) {
        this(number, cause, time, kind, subject, object, text, null);
    }

    public EventKind type() {
        return EventKind.of(kind);
    }

    public boolean is(EventKind wanted) {
        return type() == wanted;
    }

    public boolean isAnyOf(EventKind... wanted) {
        return Arrays.asList(wanted).contains(type());
    }

    /** Returns the value of a lifecycle event. An event that a test has recorded as text belongs to the first incarnation. */
    public Lifecycle lifecycle() {
        return value instanceof Lifecycle known ? known : new Lifecycle(1, text, false);
    }

    /** Returns the value of a violation. If a test has recorded the event as text, that text is both the name and the detail. */
    public FailedCheck failedCheck() {
        return value instanceof FailedCheck known ? known : new FailedCheck(text, text);
    }

    public boolean isFirstStart() {
        return is(EventKind.START) && lifecycle().incarnation() == 1;
    }

    /** Returns whether the subject lost power, while it was running or while it was down. */
    public boolean isPowerLoss() {
        return is(EventKind.POWER_LOSS) || (value instanceof Lifecycle end && end.isPowerLoss());
    }

    /** Returns whether the event concerns a message from the subject to the object. */
    public boolean isOfMessage() {
        return type().isOfMessage();
    }
}
