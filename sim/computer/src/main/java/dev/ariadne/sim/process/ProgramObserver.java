package dev.ariadne.sim.process;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Observes the handlers of one event-driven program, and can delay its jobs. */
@Internal
public interface ProgramObserver {
    /** Called before the event loop handles an event of the given kind. */
    void handlerBegins(String kind);

    /** Called at the start of a handler that receives a message. */
    void receives(int from, String label);

    void sends(int to, String label);

    void submitsJob();

    void setsTimer(long delayNanos);

    /** Called after a handler, unless that handler has ended the process. */
    void handlerEnds();

    /** Returns whether a batch of jobs must wait. If so, the observer runs {@code resume} later. */
    boolean delaysJob(Runnable resume);
}
