package dev.ariadne.sim.check;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The amount of one resource or activity of a process.
 *
 * @param name identifies the resource in all runs and on all machines
 * @param target the peer and the route of repeated requests, or else an empty string
 * @param text states the amount for a report
 * @param isProgrammingError whether the cause is a bug even if no fault has provoked it
 */
@Internal
public record Usage(
        Kind kind,
        String name,
        String target,
        long amount,
        String text,
        List<StackTraceElement> stack,
        @Nullable Throwable cause,
        boolean isProgrammingError) {
    /** The things that faults can leave behind. */
    public enum Kind {
        THREADS,
        SOCKETS,
        ELEMENTS,

        /** The elements of a queue with a fixed capacity. */
        BOUNDED_ELEMENTS,

        /** The repetitions of a request within one second. */
        RETRIES,

        ENDED_TASKS,
    }

    Usage(Kind kind, String name, long amount, String text, StackTraceElement... stack) {
        this(kind, name, "", amount, text, List.of(stack), null, false);
    }
}
