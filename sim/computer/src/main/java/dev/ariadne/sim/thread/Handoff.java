package dev.ariadne.sim.thread;

import org.jspecify.annotations.Nullable;

/**
 * Passes the user's source line from a thread that wakes an event loop to the loop's thread, even if the loop was not asleep. This class does nothing
 * unless the run is traced.
 */
public final class Handoff {
    private ThreadObserver.@Nullable Visit source;

    /** Notes that the current thread has queued work. */
    public void give() {
        ThreadObserver observer = ActivityRecorder.currentObserver();
        if (observer != null) {
            SimThread.simulate(() -> {
                source = observer.sampleUserCode();
            });
        }
    }

    /** Notes that the current thread is about to do the queued work. */
    public void take() {
        ThreadObserver observer = source == null ? null : ActivityRecorder.currentObserver();
        if (observer != null) {
            observer.worksFor(source);
            source = null;
        }
    }
}
