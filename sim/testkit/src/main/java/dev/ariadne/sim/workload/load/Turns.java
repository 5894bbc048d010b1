package dev.ariadne.sim.workload.load;

/**
 * The times at which the threads of a load begin their operations, in nanoseconds.
 *
 * @param start the start of the first turn
 * @param period the time between two turns of a thread whose operations succeed
 */
public record Turns(long start, long period) {
    /** Returns the number of turns that have ended by a time. */
    public int before(long time) {
        return (int) (Math.max(0, time - start) / period);
    }
}
