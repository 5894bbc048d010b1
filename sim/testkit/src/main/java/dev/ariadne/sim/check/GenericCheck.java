package dev.ariadne.sim.check;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The checks that need no knowledge of the program. A finding of a check that is on fails the test. {@code Sim.failOn} turns an optional check on, and
 * a strict test has all of them. {@code Sim.accept} turns a check off.
 */
public enum GenericCheck {
    /** A library has caught a failed assertion of the test, and the test has never seen it. */
    SWALLOWED_ASSERTION("Swallowed assertion"),
    /** A workload's operations do not succeed as often or as fast after the faults as in a run without faults. */
    RECOVERY("No recovery"),
    /** An operation of a workload is still running minutes after the faults have ended. */
    UNFINISHED_OPERATION("Operation never ended"),
    /** An operation of a workload fails or a server exits, and no fault can explain that. */
    FAILURE_WITHOUT_FAULT("Failure without a fault"),
    /** An operation exceeds the limit that its workload declares. */
    TIME_LIMIT("Time limit exceeded"),
    /** A workload that probes its capacity can use fewer connections after the faults than without faults. */
    CAPACITY("Lost capacity"),
    /** An exception such as {@code NullPointerException} escapes an operation. */
    PROGRAMMING_ERROR("Programming error"),
    /** An operation waits without a timeout for much longer than the timeouts of its other waits. */
    MISSING_TIMEOUT("Missing timeout"),
    /** An uncaught exception ends a thread, and either is a programming error or leaves the process without that thread. */
    DEAD_THREAD("Dead thread"),
    /** A process keeps sockets open after their connections have failed, or has more open files than in a run without faults. */
    LEAK("Leak"),
    /** A thread spins for seconds, or a process reconnects without a backoff. This check is optional. */
    BUSY_LOOP("Busy loop", /* isOptional= */ true),
    /** An idle process has far more threads, connections or elements in a collection than in a run without faults. This check is optional. */
    GROWTH("Growth after faults", /* isOptional= */ true),
    /** A process repeats a request without a pause, although it keeps getting the same error. This check is optional. */
    RETRY_STORM("Retry storm", /* isOptional= */ true),
    /** An exception ends a periodic task, and the program does not replace the task. Without a fault, only a programming error counts. */
    DEAD_TASK("Periodic task ended"),
    /** The data of a workload that checks its effects equals no serial order of its requests. */
    WRONG_DATA("Wrong data"),
    /** Two threads use an object of the JDK that is not thread-safe without synchronization. The races on fields are optional. */
    DATA_RACE("Data race");

    /** The name of the violation. */
    @Internal
    public final String title;

    final boolean isOptional;

    GenericCheck(String title) {
        this(title, false);
    }

    GenericCheck(String title, boolean isOptional) {
        this.title = title;
        this.isOptional = isOptional;
    }
}
