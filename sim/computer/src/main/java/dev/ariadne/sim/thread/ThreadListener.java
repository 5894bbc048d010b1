package dev.ariadne.sim.thread;

/** Receives facts about the threads of one process. Each method runs on the affected thread, and must not affect the run. */
public interface ThreadListener {
    /** Is called when a method of the user's code catches an exception, or lets it escape. */
    void meets(SimThread thread, Throwable thrown, int line, boolean isCaught);

    /** Is called when the user's code executes a line or returns, once a listener has requested such reports. */
    void advances(SimThread thread, int line, boolean isReturn);

    /** Is called when a thread has been repeating something for seconds without a pause. */
    void spins(SimThread thread, String description);

    /**
     * Is called after each wait inside an operation.
     *
     * @param timeout {@link Long#MAX_VALUE} for none
     * @param untimedNanos the part of the wait that no timeout has limited
     */
    void waited(SimThread thread, long timeout, long nanos, long untimedNanos);
}
