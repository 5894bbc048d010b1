package dev.ariadne.sim.linux.abi;

import dev.ariadne.sim.linux.tracer.Memory;
import java.nio.ByteBuffer;

/**
 * A signal that was sent.
 *
 * @param code the reason, as in {@code si_code}
 * @param sender the ID of a process or a timer
 * @param value the status of a child, or the value of a timer or of {@code sigqueue}
 */
public record Signal(int number, int code, int sender, long value) {
    public static final int SIGTRAP = 5;
    public static final int SIGKILL = 9;
    public static final int SIGSEGV = 11;
    public static final int SIGPIPE = 13;
    public static final int SIGALRM = 14;
    public static final int SIGCHLD = 17;
    public static final int SIGCONT = 18;
    public static final int SIGSTOP = 19;
    public static final int SIGXCPU = 24;
    public static final int SIGXFSZ = 25;
    public static final int SIGVTALRM = 26;
    public static final int SIGPROF = 27;
    public static final int SIGIO = 29;
    public static final int FIRST_REAL_TIME = 32;
    public static final int LAST = 64;

    /** The mask of SIGSTOP, SIGTSTP, SIGTTIN and SIGTTOU. */
    public static final long STOPPING = 0xfL << (SIGSTOP - 1);

    public static final int SI_USER = 0;
    static final int SI_KERNEL = 0x80;
    public static final int SI_TIMER = -2;
    public static final int SI_TKILL = -6;
    public static final int CLD_EXITED = 1;
    public static final int CLD_KILLED = 2;
    public static final int CLD_STOPPED = 5;
    public static final int CLD_CONTINUED = 6;

    /** The size of both {@code siginfo_t} and {@code signalfd_siginfo}. */
    public static final int INFO_BYTES = 128;

    // The offsets in a siginfo_t.
    private static final int CODE = 8;
    private static final int SENDER = 16;
    private static final int USER = 20;
    private static final int VALUE = 24;

    // The offsets in a signalfd_siginfo.
    private static final int DESCRIPTOR_SENDER = 12;
    private static final int DESCRIPTOR_USER = 16;
    private static final int DESCRIPTOR_STATUS = 40;
    private static final int DESCRIPTOR_INTEGER = 44;
    private static final int DESCRIPTOR_POINTER = 48;

    public static Signal fromKernel(int number) {
        return new Signal(number, SI_KERNEL, 0, 0);
    }

    public static Signal decode(int number, ByteBuffer info) {
        return new Signal(number, info.getInt(CODE), info.getInt(SENDER), info.getLong(VALUE));
    }

    /** Returns the bit of a signal in a mask. */
    public static long bit(int number) {
        return 1L << (number - 1);
    }

    /** Returns {@code si_uid}. A timer has its count of overruns in the same place. */
    public int user() {
        return code == SI_KERNEL || code == SI_TIMER ? 0 : User.ID;
    }

    /** Returns the {@code siginfo_t}. */
    public ByteBuffer info() {
        return Memory.struct(INFO_BYTES)
                .putInt(number)
                .putInt(CODE, code)
                .putInt(SENDER, sender)
                .putInt(USER, user())
                .putLong(VALUE, value);
    }

    /** Returns the {@code signalfd_siginfo}. */
    public ByteBuffer descriptorInfo() {
        ByteBuffer info = Memory.struct(INFO_BYTES).putInt(number).putInt(CODE, code);
        info.putInt(DESCRIPTOR_SENDER, sender).putInt(DESCRIPTOR_USER, user());
        return code > 0
                ? info.putInt(DESCRIPTOR_STATUS, (int) value)
                : info.putInt(DESCRIPTOR_INTEGER, (int) value).putLong(DESCRIPTOR_POINTER, value);
    }

    /** Returns the status that {@code wait4} reports for this SIGCHLD. */
    public int waitStatus() {
        return switch (code) {
            case CLD_EXITED -> (int) value << 8;
            case CLD_STOPPED -> (int) value << 8 | 0x7f;
            case CLD_CONTINUED -> 0xffff;
            default -> (int) value;
        };
    }
}
