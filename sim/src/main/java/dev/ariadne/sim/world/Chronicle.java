package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a run, event by event, each with the one that brought it about: a message that was sent is why it arrives, a timer that
 * was set why it rings, a crash why there is a restart. It is kept for a {@link Trace} that was made for it, and changes nothing in the run.
 *
 * <p>An event of the world goes on from the one during which it was scheduled. Within it, whatever is told was brought about by how it began
 * (a message that arrived, a timer that rang), or by a change of state of the same process that was told since.
 */
public final class Chronicle {
    /** What changes what a process does from then on, or that it does anything. */
    private static final ImmutableSet<String> CHANGES = ImmutableSet.of(
            "nemesis",
            "start",
            "crash",
            "halt",
            "fail",
            "boot-fail",
            "pause",
            "resume",
            "role",
            "heal",
            "uncaught",
            "exit");

    /** What an event of the world may begin with. */
    private static final ImmutableSet<String> BEGINNINGS = ImmutableSet.of("arrive", "timer", "invoke");

    private final int eventsMax;
    private final List<Event> events = new ArrayList<>();

    /** What brings about whatever is told or scheduled now; zero at the beginning. */
    private int cause;

    /** The last change of state within the present event of the world; null if there was none. */
    private @Nullable Event change;

    /** A timer that has rung, which is only worth an event if something comes of it. */
    private @Nullable Event ringing;

    private int leftOut;

    private final List<Activity> activities = new ArrayList<>();

    /** The simulator's own listeners, which derive activities from events. */
    private final List<Consumer<Event>> watchers = new ArrayList<>();

    /** Hears of every event as it happens; null where nobody wants to. */
    private @Nullable Consumer<Event> listener;

    /** Who takes part under another name than that of a node. */
    private final Map<Long, String> names = new TreeMap<>();

    public Chronicle() {
        this(10_000_000);
    }

    /** @param eventsMax events after these are counted, and not kept */
    public Chronicle(int eventsMax) {
        checkArgument(eventsMax > 0, "events must be positive, are %s", eventsMax);
        this.eventsMax = eventsMax;
    }

    /** Whether a kind of event changes what a process does from then on. */
    public static boolean isChange(Event event) {
        return CHANGES.contains(event.kind());
    }

    /** In the order in which they were told, which is that of time but for calls of disks: those come at the end of their job. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Returns what the programs on machines did, in the order in which they began it. Empty for a run without machines. */
    public List<Activity> activities() {
        return Collections.unmodifiableList(activities);
    }

    void watch(Consumer<Event> watcher) {
        watchers.add(watcher);
    }

    void add(Activity activity) {
        if (activities.size() < eventsMax) {
            activities.add(activity);
        } else {
            leftOut++;
        }
    }

    /** Has somebody hear of every event from now on, in the middle of the code that did it. */
    public void onEvent(Consumer<Event> hears) {
        listener = hears;
    }

    /** What is told of the end of a run in which something was violated. */
    public Optional<Event> violation() {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i).kind().equals("violation")) {
                return Optional.of(events.get(i));
            }
        }
        return Optional.empty();
    }

    /** What whoever has a number is called. */
    public String nameOf(long number) {
        return names.getOrDefault(number, "node " + number);
    }

    void name(long number, String name) {
        names.put(number, name);
    }

    /** How many events there was no room for. */
    public int leftOut() {
        return leftOut;
    }

    /** The event that brings about whatever happens now; zero if none does that was told. */
    public int cause() {
        return change == null ? cause : change.number();
    }

    void tell(long time, String kind, long subject, long object, String text) {
        Event rung = ringing;
        if (rung != null) {
            ringing = null;
            cause = add(rung).number();
        }
        Event last = change;
        int why = last != null && last.subject() == subject ? last.number() : cause;
        Event event = add(new Event(events.size() + 1, why, time, kind, subject, object, text));
        if (CHANGES.contains(kind)) {
            change = event;
        } else if (BEGINNINGS.contains(kind)) {
            cause = event.number();
            change = null;
        }
    }

    void mark(long time, String kind, long subject) {
        if (kind.equals("timer")) {
            ringing = new Event(events.size() + 1, cause, time, kind, subject, subject, "");
        }
    }

    private Event add(Event event) {
        if (events.size() < eventsMax) {
            events.add(event);
        } else {
            leftOut++;
        }
        for (Consumer<Event> watcher : watchers) {
            watcher.accept(event);
        }
        Consumer<Event> hears = listener;
        if (hears != null) {
            hears.accept(event);
        }
        return event;
    }

    void continueFrom(int number) {
        cause = number;
        change = null;
        Event rung = ringing;
        if (rung != null) {
            ringing = new Event(rung.number(), number, rung.time(), rung.kind(), rung.subject(), rung.object(), "");
        }
    }

    /** An action within an event of the world, which goes on from what brings it about now. */
    Runnable following(Runnable action) {
        int why = cause();
        return () -> {
            continueFrom(why);
            action.run();
        };
    }

    /** An event of the world that is scheduled now. */
    Runnable scheduled(Runnable event) {
        return begunBy(cause(), event);
    }

    /** An event of the world that comes of the very last that was told, such as the arrival of a message that was sent. */
    Runnable outcome(Runnable event) {
        return begunBy(events.size(), event);
    }

    private Runnable begunBy(int why, Runnable event) {
        return () -> {
            ringing = null;
            continueFrom(why);
            event.run();
        };
    }
}
