package dev.ariadne.sim.process;

import java.util.ArrayDeque;

/**
 * The queue of events that a slow process has not handled yet. Each event keeps the process busy for a while, and later events wait in order.
 */
final class Backlog {
    private final Incarnation incarnation;
    private final ArrayDeque<Runnable> events = new ArrayDeque<>();
    private long busyUntil;

    Backlog(Incarnation incarnation) {
        this.incarnation = incarnation;
    }

    /** Returns whether an event can be handled immediately. */
    boolean isClear(long now) {
        return events.isEmpty() && now >= busyUntil;
    }

    void add(Runnable event) {
        events.add(event);
        if (events.size() == 1) {
            incarnation.at(busyUntil, this::catchUp);
        }
    }

    /** Marks the process as busy until the given time. */
    void busyUntil(long time) {
        busyUntil = time;
    }

    private void catchUp() {
        if (incarnation.isPaused()) {
            incarnation.hold(this::catchUp);
            return;
        }
        incarnation.supervisor.world.runPartOfEvent(events.element());
        events.remove(); // The event is removed last, so that events added meanwhile queue behind it.
        if (!events.isEmpty()) {
            incarnation.at(Math.max(busyUntil, incarnation.worldNow()), this::catchUp);
        }
    }
}
