package dev.ariadne.sim.linux.tracer;

import org.jspecify.annotations.Nullable;

/** Describes how a stopped thread continues. The fields are those of {@code struct resume_request} in tracer.c. */
public final class Resumption {
    /** The order is that of {@code enum resumption} in tracer.c. */
    public enum Kind {
        /** The system call returns {@link #result}. */
        RETURN,
        /** The thread repeats the system call after the signal handler. */
        RESTART,
        /** The thread was not in a system call. */
        CONTINUE
    }

    public Kind kind;
    public final long result;

    public long monotonicNanos;

    /** The wall clock minus the monotonic clock. */
    public long epochOffsetNanos;

    /** The number of clock readings after which the thread stops. */
    public int readings;

    /** Whether the thread stops after it has changed its signal mask, because that may unblock a pending signal. */
    public boolean yieldsAfterMaskChange;

    /** The signal whose handler runs first, or 0. */
    public int signal;

    public int signalCode;
    public int signalSender;
    public int signalUser;
    public long signalValue;

    /** The mask that a call such as {@code ppoll} has set. It lasts until the handler returns. */
    public @Nullable Long temporaryMask;

    /** The signals that have handlers. Any other signal that a fault raises ends the process. */
    public long handledSignals;

    /** The signals whose handlers run only once, because they have SA_RESETHAND. */
    public long oneShotSignals;

    // The handlers of SIGSEGV and SIGTRAP, or 0. The tracer restores them after its own traps.
    public long segvHandler;
    public long trapHandler;

    /** Whether the thread stops at {@code mremap}, and at an {@code mprotect} that permits writing. */
    public boolean reportsRemapping;

    public Resumption(Kind kind, long result) {
        this.kind = kind;
        this.result = result;
    }
}
