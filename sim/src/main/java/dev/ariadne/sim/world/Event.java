package dev.ariadne.sim.world;

import com.google.common.collect.ImmutableSet;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An event of a run, with its cause.
 *
 * @param number the position among the run's events, from 1
 * @param cause the number of the event that caused it, or zero if no reported event did
 * @param time nanoseconds of simulated time
 * @param kind the name of the event's kind in traces, such as {@code arrive} or {@code crash}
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
    /** The kinds of events that concern a message. */
    private static final ImmutableSet<String> OF_MESSAGES =
            ImmutableSet.of("send", "arrive", "cut", "lose", "hold", "reset", "overflow", "nobody");

    public Event(int number, int cause, long time, String kind, long subject, long object, String text) {
        this(number, cause, time, kind, subject, object, text, null);
    }

    /** Returns whether the subject lost power, while it was running or while it was down. */
    public boolean isPowerLoss() {
        return kind.equals("power-loss") || (kind.equals("crash") && text.endsWith("POWER_FAILURE"));
    }

    /** Returns whether the event concerns a message from the subject to the object. */
    public boolean isOfMessage() {
        return OF_MESSAGES.contains(kind);
    }
}
