package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Signal;
import dev.ariadne.sim.linux.tracer.Memory;
import dev.ariadne.sim.linux.tracer.Resumption;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A copy of the {@code sigaction} structures of a process. The real kernel has them too, because it calls the handlers. */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
public final class SignalActions {
    public static final int BYTES = 32;

    private static final long SIG_DFL = 0;
    private static final long SIG_IGN = 1;
    private static final long SA_NOCLDSTOP = 1;
    private static final long SA_NOCLDWAIT = 2;
    private static final long SA_RESTART = 0x1000_0000;
    private static final long SA_RESETHAND = 0x8000_0000L;

    /** SIGCHLD, SIGCONT, SIGURG and SIGWINCH. */
    private static final long IGNORED_BY_DEFAULT = Signal.bit(17) | Signal.bit(18) | Signal.bit(23) | Signal.bit(28);

    private final ByteBuffer table = Memory.struct(BYTES * (Signal.LAST + 1));

    // Every system call needs these masks, so they are not computed from the table each time.
    private long handled;
    private long oneShot;

    public SignalActions copy() {
        SignalActions copy = new SignalActions();
        copy.table.put(0, table.array());
        copy.handled = handled;
        copy.oneShot = oneShot;
        return copy;
    }

    public ByteBuffer get(int signal) {
        return Memory.struct(BYTES).put(table.array(), BYTES * signal, BYTES);
    }

    public void set(int signal, ByteBuffer action) {
        table.put(BYTES * signal, action.array());
        long bit = Signal.bit(signal);
        handled = isHandled(signal) ? handled | bit : handled & ~bit;
        oneShot = has(signal, SA_RESETHAND) ? oneShot | bit : oneShot & ~bit;
    }

    private long handler(int signal) {
        return table.getLong(BYTES * signal);
    }

    private boolean has(int signal, long flag) {
        return (table.getLong(BYTES * signal + 8) & flag) != 0;
    }

    public boolean isHandled(int signal) {
        return handler(signal) != SIG_DFL && handler(signal) != SIG_IGN;
    }

    public boolean isIgnored(int signal) {
        return handler(signal) == SIG_IGN
                || (handler(signal) == SIG_DFL && (IGNORED_BY_DEFAULT & Signal.bit(signal)) != 0);
    }

    public boolean restartsCalls(int signal) {
        return has(signal, SA_RESTART);
    }

    /** Returns whether children disappear when they exit, without a call of {@code wait4}. */
    public boolean discardsChildren() {
        return handler(Signal.SIGCHLD) == SIG_IGN || has(Signal.SIGCHLD, SA_NOCLDWAIT);
    }

    /** Removes the one-shot handlers among a mask of signals whose handlers have been called. */
    public void delivered(long signals) {
        for (long rest = signals; rest != 0; rest &= rest - 1) {
            int signal = Long.numberOfTrailingZeros(rest) + 1;
            if (has(signal, SA_RESETHAND)) {
                set(signal, get(signal).putLong(0, SIG_DFL));
            }
        }
    }

    /**
     * Returns the action that the real kernel must have in place of the given one, or null if it must keep its current action. The signals of
     * the tracer's traps must never lose their real handlers; see "Signal state" in tracer.c.
     */
    public static @Nullable ByteBuffer forRealKernel(int signal, ByteBuffer action) {
        if (signal != Signal.SIGSEGV && signal != Signal.SIGTRAP) {
            return action;
        }
        return action.getLong(0) == SIG_DFL || action.getLong(0) == SIG_IGN
                ? null
                : Memory.struct(BYTES).put(action.array()).putLong(8, action.getLong(8) & ~SA_RESETHAND);
    }

    /** Gives the tracer the actions that it needs for the faults and traps of a running thread. */
    void describeTo(Resumption next) {
        next.handledSignals = handled;
        next.oneShotSignals = oneShot;
        next.segvHandler = isHandled(Signal.SIGSEGV) ? handler(Signal.SIGSEGV) : 0;
        next.trapHandler = isHandled(Signal.SIGTRAP) ? handler(Signal.SIGTRAP) : 0;
    }

    /** Removes the handlers, as {@code execve} does. Ignored signals stay ignored. */
    public void resetHandlers() {
        for (int signal = 1; signal <= Signal.LAST; signal++) {
            set(signal, Memory.struct(BYTES).putLong(handler(signal) == SIG_IGN ? SIG_IGN : SIG_DFL));
        }
    }

    boolean reportsStoppedChildren() {
        return !has(Signal.SIGCHLD, SA_NOCLDSTOP);
    }

    /** Returns the mask of the signals that have handlers. */
    long handled() {
        return handled;
    }

    /** Returns the mask of the signals that the program has chosen to ignore. */
    long ignored() {
        long mask = 0;
        for (int signal = 1; signal <= Signal.LAST; signal++) {
            mask |= handler(signal) == SIG_IGN ? Signal.bit(signal) : 0;
        }
        return mask;
    }
}
