package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.thread.SimThread;

/**
 * One attempt of an operation. Times are nanoseconds.
 *
 * @param heldBefore the held time of the machine when the attempt began
 */
public record Call(String id, long start, long heldBefore, SimThread thread) {}
