package dev.ariadne.sim.linux.kernel;

import dev.ariadne.sim.linux.tracer.Memory;
import java.nio.ByteBuffer;

/**
 * A signal that was sent.
 *
 * @param code the reason, as in {@code si_code}
 * @param sender the ID of a process or a timer
 * @param value the status of a child, or the value of a timer
 */
record Signal(int number, int code, int sender, long value) {
    static final int SIGKILL = 9;
    static final int SIGPIPE = 13;
    static final int SIGALRM = 14;
    static final int SIGTERM = 15;
    static final int SIGCHLD = 17;
    static final int SIGSTOP = 19;
    static final int SIGIO = 29;
    static final int FIRST_REAL_TIME = 32;
    static final int LAST = 64;

    static final int SI_USER = 0;
    static final int SI_KERNEL = 0x80;
    static final int SI_TIMER = -2;
    static final int SI_TKILL = -6;
    static final int CLD_EXITED = 1;
    static final int CLD_KILLED = 2;

    static final int INFO_BYTES = 128;

    /** Returns the bit of a signal in a mask. */
    static long bit(int number) {
        return 1L << (number - 1);
    }

    /** Returns the {@code siginfo_t}. */
    ByteBuffer info() {
        return Memory.struct(INFO_BYTES)
                .putInt(0, number)
                .putInt(8, code)
                .putInt(16, sender)
                .putLong(24, value);
    }
}
