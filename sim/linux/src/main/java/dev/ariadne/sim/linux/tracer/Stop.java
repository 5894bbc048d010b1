package dev.ariadne.sim.linux.tracer;

/**
 * The reason why a thread has stopped running.
 *
 * @param number the number of the system call, or of the signal that killed the process
 * @param monotonicNanos the clock after the readings that the thread made while it ran
 * @param handledFaults the mask of the signals whose handlers the thread has entered because of its own faults
 */
@SuppressWarnings("ArrayRecordComponent") // stops are never compared
public record Stop(Kind kind, int number, long[] arguments, long monotonicNanos, long handledFaults) {
    /** The order is that of {@code enum event} in tracer.c. */
    public enum Kind {
        SYSTEM_CALL,
        /** The thread spins, has used up its clock readings, or has changed its signal mask. */
        YIELD,
        /** A fault such as SIGSEGV has ended the process. */
        KILLED,
        /** The thread has computed for longer than the limit. */
        STUCK
    }
}
