package dev.ariadne.sim.hook;

import java.io.FileDescriptor;
import org.jspecify.annotations.Nullable;

/** Accesses the numbers in file descriptors, and enters the simulator for calls on them. */
final class Descriptors {
    private static final long NUMBER = offset();

    private Descriptors() {}

    private static long offset() {
        try {
            return Guest.UNSAFE.objectFieldOffset(FileDescriptor.class.getDeclaredField("fd"));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("java.io.FileDescriptor has no fd on JDK " + Runtime.version(), e);
        }
    }

    static int number(FileDescriptor descriptor) {
        return Guest.UNSAFE.getInt(descriptor, NUMBER);
    }

    static void set(FileDescriptor descriptor, int number) {
        Guest.UNSAFE.putInt(descriptor, NUMBER, number);
    }

    static FileDescriptor of(int number) {
        FileDescriptor descriptor = new FileDescriptor();
        set(descriptor, number);
        return descriptor;
    }

    /** Returns the calling guest and marks it as running simulator code. Returns null on other threads. */
    static @Nullable Guest enterOr() {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.inside = true;
        }
        return guest;
    }

    /** Like {@link #enterOr}, for hooks that are called only on simulated threads. */
    static Guest enter() {
        Guest guest = enterOr();
        if (guest == null) {
            throw new IllegalStateException("no simulated thread");
        }
        return guest;
    }
}
