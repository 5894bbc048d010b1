package dev.ariadne.checker.history;

import java.util.List;
import java.util.Locale;

/** Detects timestamps that go backwards in a file, which suggests that the events are out of order. */
final class TimestampCheck {
    private long latest = Long.MIN_VALUE;
    private int backwards;

    /** The largest amount by which a timestamp went backwards. */
    private long most;

    /** Returns the event's time, or {@link Moment#NO_TIME}. */
    long read(RawEvent event) {
        Long time = event.time == null ? null : Timestamps.of(event.time);
        if (time == null) {
            return Moment.NO_TIME;
        }
        if (time < latest) {
            backwards++;
            most = Math.max(most, latest - time);
        } else {
            latest = time;
        }
        return time;
    }

    /** Returns a remedy to append to an error message if the timestamps show that events are out of order. */
    String hint() {
        return backwards == 0 ? "" : "; times go back earlier in the file, so try --by-time to sort events by time";
    }

    List<String> remarks() {
        if (backwards == 0) {
            return List.of();
        }
        return List.of(String.format(
                Locale.ROOT,
                "warning: times go back at %,d %s, by up to %,d; events were read in file order;"
                        + " use --by-time to sort them by time",
                backwards,
                backwards == 1 ? "event" : "events",
                most));
    }
}
