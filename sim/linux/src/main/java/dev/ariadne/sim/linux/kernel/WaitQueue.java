package dev.ariadne.sim.linux.kernel;

import java.util.ArrayList;
import java.util.List;

/** The listeners to changes of one object. */
final class WaitQueue {
    private final List<Runnable> listeners = new ArrayList<>(2);

    void add(Runnable listener) {
        listeners.add(listener);
    }

    void remove(Runnable listener) {
        listeners.remove(listener);
    }

    /** Runs the listeners, which must not block or change this queue. */
    void signal() {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).run();
        }
    }
}
