package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The position and time of an event.
 *
 * @param event the index among all recorded events, from 0; only this index determines the order
 * @param nanos the recorder's clock reading, for display, or {@link #NO_TIME}
 */
public record Moment(int event, long nanos) {
    public static final long NO_TIME = Long.MIN_VALUE;

    public Moment {
        checkArgument(event >= 0, "negative event %s", event);
    }
}
