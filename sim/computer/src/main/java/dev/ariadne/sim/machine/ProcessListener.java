package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.ThreadListener;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Receives facts about one process. */
@Internal
public interface ProcessListener extends ThreadListener {
    /**
     * Is called for an uncaught exception, and returns whether the process must report it as its failure.
     *
     * @param failsRun whether such an exception usually fails the run
     */
    boolean threadDied(SimThread thread, Throwable thrown, boolean isMain, boolean failsRun);

    /** Is called for a thread that the simulator has started in a running process, such as the thread of a workload. */
    void taskBegan(SimThread thread);

    /** Is called for every thread, even after {@link #threadDied}. */
    void threadEnded(SimThread thread);

    /** Is called when a future stores a failed assertion, which the process reports unless the program retrieves it. */
    void captured(Throwable assertion);

    /** Is called when the program retrieves an exception from a future. */
    void retrieved(Throwable thrown);

    /** Is called for a field of an enum whose value has survived the restart of the machine. */
    void inheritsEnum(String type, String field);

    void mapsFileForWriting();

    /** Is called before the remaining threads are unwound. */
    void processEnded();

    void testEnded();
}
