package dev.ariadne.sim.hook;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Replaces epoll, which selectors and asynchronous channel groups use on Linux, and pipes. */
public final class PollHooks {
    private static final String EPOLL = "sun.nio.ch.EPoll";
    private static final String IO = "sun.nio.ch.IOUtil";
    private static final MethodHandle CREATE = Native.of(EPOLL, "create", int.class);
    private static final MethodHandle CTL =
            Native.of(EPOLL, "ctl", int.class, int.class, int.class, int.class, int.class);
    private static final MethodHandle WAIT =
            Native.of(EPOLL, "wait", int.class, int.class, long.class, int.class, int.class);
    private static final MethodHandle EVENT_FD = Native.of("sun.nio.ch.EventFD", "eventfd0", int.class);
    private static final MethodHandle SET = Native.of("sun.nio.ch.EventFD", "set0", int.class, int.class);
    private static final MethodHandle MAKE_PIPE = Native.of(IO, "makePipe", long.class, boolean.class);
    private static final MethodHandle WRITE_1 = Native.of(IO, "write1", int.class, int.class, byte.class);
    private static final MethodHandle DRAIN = Native.of(IO, "drain", boolean.class, int.class);
    private static final MethodHandle DRAIN_1 = Native.of(IO, "drain1", int.class, int.class);
    private static final MethodHandle CONFIGURE_BLOCKING =
            Native.of(IO, "configureBlocking", void.class, FileDescriptor.class, boolean.class);
    private static final @Nullable MethodHandle CONFIGURE_NUMBER =
            Native.find(IO, "configureBlocking", void.class, int.class, boolean.class);
    private static final MethodHandle CLOSE = closeNumber();

    // The layout of an array of events.
    private static final int EVENT_BYTES = constant("SIZEOF_EPOLLEVENT");
    private static final int BITS = constant("OFFSETOF_EVENTS");
    private static final int DESCRIPTOR = constant("OFFSETOF_FD");

    private PollHooks() {}

    private static MethodHandle closeNumber() {
        MethodHandle old = Native.find("sun.nio.ch.FileDispatcherImpl", "closeIntFD", void.class, int.class);
        return old != null ? old : Native.of("sun.nio.ch.UnixFileDispatcherImpl", "closeIntFD", void.class, int.class);
    }

    private static int constant(String name) {
        try {
            Field field = Class.forName(EPOLL, true, null).getDeclaredField(name);
            field.setAccessible(true);
            return field.getInt(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public static int create() throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (int) CREATE.invokeExact();
        }
        try {
            return guest.net().watcher();
        } finally {
            guest.inside = false;
        }
    }

    public static int ctl(int watcher, int operation, int descriptor, int bits) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (int) CTL.invokeExact(watcher, operation, descriptor, bits);
        }
        try {
            return guest.net().watch(watcher, operation, descriptor, bits);
        } finally {
            guest.inside = false;
        }
    }

    public static int wait(int watcher, long events, int most, int millis) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (int) WAIT.invokeExact(watcher, events, most, millis);
        }
        try {
            int[] ready = guest.net().await(watcher, most, millis);
            int count = ready.length / 2;
            for (int i = 0; i < count; i++) {
                long event = events + (long) i * EVENT_BYTES;
                Guest.UNSAFE.putInt(event + DESCRIPTOR, ready[2 * i]);
                Guest.UNSAFE.putInt(event + BITS, ready[2 * i + 1]);
            }
            return count;
        } finally {
            guest.inside = false;
        }
    }

    public static int eventfd0() throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (int) EVENT_FD.invokeExact();
        }
        try {
            return guest.net().signal();
        } finally {
            guest.inside = false;
        }
    }

    public static int set0(int signal) throws Throwable {
        Guest guest = Descriptors.enterOr();
        return guest == null ? (int) SET.invokeExact(signal) : writeByte(guest, signal, (byte) 1);
    }

    public static int write1(int descriptor, byte value) throws Throwable {
        Guest guest = Descriptors.enterOr();
        return guest == null ? (int) WRITE_1.invokeExact(descriptor, value) : writeByte(guest, descriptor, value);
    }

    private static int writeByte(Guest guest, int descriptor, byte value) throws IOException {
        try {
            return guest.net().write(descriptor, new byte[] {value});
        } finally {
            guest.inside = false;
        }
    }

    public static long makePipe(boolean isBlocking) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (long) MAKE_PIPE.invokeExact(isBlocking);
        }
        try {
            long ends = guest.net().pipe();
            guest.net().configureBlocking((int) ends, isBlocking);
            return ends;
        } finally {
            guest.inside = false;
        }
    }

    public static boolean drain(int descriptor) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (boolean) DRAIN.invokeExact(descriptor);
        }
        return read(guest, descriptor, Integer.MAX_VALUE) != null;
    }

    public static int drain1(int descriptor) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            return (int) DRAIN_1.invokeExact(descriptor);
        }
        byte[] data = read(guest, descriptor, 1);
        return data == null ? NetCalls.UNAVAILABLE : data.length;
    }

    private static byte @Nullable [] read(Guest guest, int descriptor, int most) throws IOException {
        try {
            return guest.net().read(descriptor, most);
        } finally {
            guest.inside = false;
        }
    }

    public static void configureBlocking(int descriptor, boolean isBlocking) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            Objects.requireNonNull(CONFIGURE_NUMBER).invokeExact(descriptor, isBlocking);
            return;
        }
        try {
            guest.net().configureBlocking(descriptor, isBlocking);
        } finally {
            guest.inside = false;
        }
    }

    public static void configureBlocking(FileDescriptor descriptor, boolean isBlocking) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            CONFIGURE_BLOCKING.invokeExact(descriptor, isBlocking);
            return;
        }
        try {
            guest.net().configureBlocking(Descriptors.number(descriptor), isBlocking);
        } finally {
            guest.inside = false;
        }
    }

    public static void closeIntFD(int descriptor) throws Throwable {
        Guest guest = Descriptors.enterOr();
        if (guest == null) {
            CLOSE.invokeExact(descriptor);
            return;
        }
        try {
            guest.net().close(descriptor);
        } finally {
            guest.inside = false;
        }
    }
}
