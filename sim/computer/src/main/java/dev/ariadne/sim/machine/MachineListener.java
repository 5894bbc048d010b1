package dev.ariadne.sim.machine;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Receives facts about the machines of one run, and decides what they mean. */
@Internal
public interface MachineListener {
    /** Returns the listener for a new process, which has no threads yet. */
    ProcessListener started(RunningProcess process);

    /**
     * Is called when a server has exited without a request, and will be restarted.
     *
     * @param hasReadiness whether the server has conditions of readiness
     * @param hasFailedStart whether the next wait for the server will report that its first start has failed
     */
    void restarts(Machine server, int status, boolean hasReadiness, boolean hasFailedStart);

    /** Is called when the simulation differs from a real computer, or from what the test probably expects. */
    void differs(String description);
}
