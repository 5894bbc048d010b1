package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An event of the simulator or an activity of a program, as a page or a Perfetto trace shows it. */
sealed interface TimelineEntry {
    /** Identifies an entry within its run. Events and activities are numbered separately. */
    sealed interface EntryKey {
        int number();
    }

    /** Identifies an event by its number. */
    record EventKey(int number) implements EntryKey {}

    /** Identifies an activity by its number. */
    record ActivityKey(int number) implements EntryKey {}

    EntryKey key();

    /** Returns the key of the entry that caused this one, or null if no entry did. */
    @Nullable
    EntryKey cause();

    long time();

    /** Returns the name by which the page's script chooses a track and a symbol. */
    String style();

    /** Returns the process that acted or that sent the message, or zero for an entry of the whole run. */
    long subject();

    /** Returns the receiver of a message, or zero. */
    long object();

    String text();

    Origin origin();

    boolean isSend();

    boolean isArrival();

    default boolean isEvent(EventKind kind) {
        return this instanceof OfEvent entry && entry.event().is(kind);
    }

    /** Returns the source line and the thread, followed by one line for each caller. The text is empty if the entry has no origin. */
    default String source() {
        StringBuilder lines = new StringBuilder(origin().toString());
        origin().frames().stream()
                .skip(1)
                .forEach(frame -> lines.append("\ncalled from ").append(Origin.line(frame)));
        return lines.toString();
    }

    /** Shows an event of the simulator. */
    record OfEvent(Event event, String text) implements TimelineEntry {
        @Override
        public EntryKey key() {
            return new EventKey(event.number());
        }

        @Override
        public @Nullable EntryKey cause() {
            return event.cause() == 0 ? null : new EventKey(event.cause());
        }

        @Override
        public long time() {
            return event.time();
        }

        @Override
        public String style() {
            return event.kind();
        }

        @Override
        public long subject() {
            return event.subject();
        }

        @Override
        public long object() {
            return event.isOfMessage() ? event.object() : 0;
        }

        @Override
        public Origin origin() {
            return Origin.NONE;
        }

        @Override
        public boolean isSend() {
            return event.is(EventKind.SEND);
        }

        @Override
        public boolean isArrival() {
            return event.is(EventKind.ARRIVE);
        }
    }

    /**
     * Shows an activity of a program.
     *
     * @param cause the activity that sent the received data, or null
     * @param time the activity's own time, or the time of the crash that interrupted it
     */
    record OfActivity(Activity activity, @Nullable EntryKey cause, long time, String text) implements TimelineEntry {
        @Override
        public EntryKey key() {
            return new ActivityKey(activity.number());
        }

        @Override
        public String style() {
            return switch (activity.kind()) {
                case REQUEST, RESPONSE -> "send";
                case RECEIVE -> "arrive";
                case WRITE, TRUNCATE, RENAME, DELETE, CREATE -> "write";
                case SYNC -> "sync";
                case TIMEOUT -> "timeout";
                default ->
                    activity.kind().isLoss()
                            ? "lost"
                            : activity.kind().category().name().toLowerCase(Locale.ROOT);
            };
        }

        @Override
        public long subject() {
            return isArrival() ? activity.peer() : activity.machine();
        }

        @Override
        public long object() {
            return isArrival() ? activity.machine() : isSend() ? activity.peer() : 0;
        }

        @Override
        public Origin origin() {
            return activity.origin();
        }

        @Override
        public boolean isSend() {
            return activity.kind() == Activity.Kind.REQUEST || activity.kind() == Activity.Kind.RESPONSE;
        }

        @Override
        public boolean isArrival() {
            return activity.kind() == Activity.Kind.RECEIVE;
        }
    }
}
