package dev.ariadne.sim.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The events of a traced run, each with the event that caused it, and the {@link Activity activities} of its programs. For example, the
 * sending of a message causes its arrival, and a crash causes a restart. Keeping a chronicle does not change the run.
 *
 * <p>Each task of the world inherits its cause from the task that scheduled it. Within a task, the cause of an event is the event that
 * began the task (an arrival or a timer), or a later state change of the same process.
 */
@Internal
public final class Chronicle {
    /** Further events are only counted. */
    private static final int EVENTS_MAX = 10_000_000;

    private final List<Event> events = new ArrayList<>();

    /** The number of the event that causes whatever is reported or scheduled now. It is zero at the start of the run. */
    private int cause;

    /** The last change of state within the current task; null if there was none. */
    private @Nullable Event change;

    /** A timer that has fired. It becomes an event only if it has an effect. */
    private @Nullable Event ringing;

    /** The process whose code the current task runs, or zero. */
    private long running;

    private final List<Activity> activities = new ArrayList<>();

    /** The simulator's own listeners, which derive activities from events. */
    private final List<Consumer<Event>> watchers = new ArrayList<>();

    /** The listener that is notified of every event as it happens, or null if there is none. */
    private @Nullable Consumer<Event> listener;

    private @Nullable Consumer<Activity> activityListener;

    /** The names of the processes that are not called "node N". */
    private final Map<Long, String> names = new TreeMap<>();

    /** The machines and ports of the servers whose protocols have decoders. */
    final Set<List<Integer>> decodedServers = new LinkedHashSet<>();

    final List<Object> attachments = new ArrayList<>();

    /** Returns whether an event changes the state of a process. */
    public static boolean isChange(Event event) {
        return event.type().isChange();
    }

    /** Returns the events in chronological order, except that the disk calls of a job appear when the job ends. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Returns the programs' activities in the order in which they began. Empty for a run without machines. */
    public List<Activity> activities() {
        return Collections.unmodifiableList(activities);
    }

    /** Returns the objects of a type that were passed to {@link Trace#attach}. */
    public <T> List<T> attachments(Class<T> type) {
        return attachments.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Returns whether an activity's text was produced by a {@link ProtocolDecoder}. The lowest bits of a connection's ID identify the
     * server's machine and port.
     */
    public boolean isDecoded(Activity activity) {
        List<Integer> server = List.of((int) activity.id() >>> 16, (int) activity.id() & 0xffff);
        return activity.kind().category() == Activity.Category.NETWORK
                && activity.bytes() > 0
                && !activity.text().isEmpty()
                && decodedServers.contains(server);
    }

    void watch(Consumer<Event> watcher) {
        watchers.add(watcher);
    }

    void add(Activity activity) {
        if (activities.size() < EVENTS_MAX) {
            activities.add(activity);
        }
        if (activityListener != null) {
            activityListener.accept(activity);
        }
    }

    /** Sets a listener, which is called for every later activity on the thread that records it. */
    public void onActivity(Consumer<Activity> hears) {
        activityListener = hears;
    }

    /** Sets a listener, which is called for every later event on the thread that causes it. */
    public void onEvent(Consumer<Event> hears) {
        listener = hears;
    }

    /** Returns the event that describes the failure of the run, if it failed. */
    public Optional<Event> violation() {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i).is(EventKind.VIOLATION)) {
                return Optional.of(events.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns the name of the process with the given number. */
    public String nameOf(long number) {
        return names.getOrDefault(number, "node " + number);
    }

    /** Returns whether a process is a machine. Other processes have no name of their own. */
    public boolean isMachine(long number) {
        return !nameOf(number).equals("node " + number);
    }

    void name(long number, String name) {
        names.put(number, name);
    }

    /** Returns the number of the event that causes the current activity, or zero if no reported event does. */
    public int cause() {
        return change == null ? cause : change.number();
    }

    /** Returns the process that is booting or handling an event, or zero if the test's own code is running. */
    public long runningProcess() {
        return running;
    }

    void tell(long time, String kind, long subject, long object, String text, @Nullable Object value) {
        Event rung = ringing;
        if (rung != null) {
            ringing = null;
            cause = add(rung).number();
        }
        int why = change != null && change.subject() == subject ? change.number() : cause;
        Event event = add(new Event(events.size() + 1, why, time, kind, subject, object, text, value));
        running = event.is(EventKind.START) ? subject : running;
        if (isChange(event)) {
            change = event;
        } else if (event.type().beginsTask()) {
            cause = event.number();
            change = null;
        }
    }

    void mark(long time, String kind, long subject) {
        running = subject;
        if (EventKind.of(kind) == EventKind.TIMER) {
            ringing = new Event(events.size() + 1, cause, time, kind, subject, subject, "");
        }
    }

    private Event add(Event event) {
        if (events.size() < EVENTS_MAX) {
            events.add(event);
        }
        for (Consumer<Event> watcher : watchers) {
            watcher.accept(event);
        }
        if (listener != null) {
            listener.accept(event);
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

    /** Wraps an action that runs within a later task, so that it keeps the current cause. */
    Runnable following(Runnable action) {
        int why = cause();
        return () -> {
            continueFrom(why);
            action.run();
        };
    }

    /** Wraps a task that is being scheduled, so that it keeps the current cause. */
    Runnable scheduled(Runnable event) {
        return begunBy(cause(), event);
    }

    /** Wraps a task so that its cause is the latest event. An example is the arrival of a message that was just sent. */
    Runnable outcome(Runnable event) {
        return begunBy(events.size(), event);
    }

    private Runnable begunBy(int why, Runnable event) {
        return new MovableEvent() {
            /** A listener may belong to a debugger, which expects the events on the driver. */
            @Override
            public boolean canMove() {
                return listener == null && event instanceof MovableEvent movable && movable.canMove();
            }

            @Override
            public void run() {
                ringing = null;
                continueFrom(why);
                running = 0;
                event.run();
                running = 0;
            }
        };
    }
}
