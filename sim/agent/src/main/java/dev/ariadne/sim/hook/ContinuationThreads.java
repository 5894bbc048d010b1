package dev.ariadne.sim.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import jdk.internal.access.JavaLangAccess;

/** Performs the JVM's lifecycle steps for threads that run as {@linkplain Continuations continuations} and are unknown to the JVM. */
public final class ContinuationThreads {
    /** The JVM's values of {@code threadStatus} for a started thread and for a terminated thread. */
    private static final int STARTED = 5;

    private static final int ENDED = 2;

    private static final MethodHandle START;
    private static final MethodHandle EXIT;
    private static final long HOLDER;
    private static final long STATUS;

    static {
        try {
            Lookup threads = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
            MethodType nothing = MethodType.methodType(void.class);
            START = threads.findVirtual(Thread.class, "start0", nothing);
            EXIT = threads.findVirtual(Thread.class, "exit", nothing);
            Field holder = Thread.class.getDeclaredField("holder");
            HOLDER = Guest.UNSAFE.objectFieldOffset(holder);
            STATUS = Guest.UNSAFE.objectFieldOffset(holder.getType().getDeclaredField("threadStatus"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the internals of java.lang.Thread have changed", e);
        }
    }

    private ContinuationThreads() {}

    /** Replaces the native start of a thread. */
    public static void start(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null && guest.isCarried()) {
            setStatus(thread, STARTED);
            return;
        }
        try {
            START.invokeExact(thread);
        } catch (Throwable e) {
            throw sneak(e);
        }
    }

    /** Runs a thread from start to exit. Must be called on that thread. */
    @SuppressWarnings("DoNotCall") // it is the current thread
    public static void live(Thread thread) throws Throwable {
        try {
            thread.run();
        } catch (Throwable e) {
            FailureHooks.dispatch(thread, e);
        }
        try {
            EXIT.invokeExact(thread);
        } catch (Throwable ignored) {
            // The JVM ignores this too. If it escaped, it would end the carrier thread.
        }
        setStatus(thread, ENDED);
    }

    private static void setStatus(Thread thread, int status) {
        Object holder = Guest.UNSAFE.getReference(thread, HOLDER);
        Guest.UNSAFE.putIntVolatile(holder, STATUS, status);
    }

    /** Returns the thread that stores the current thread's carrier-local values. */
    public static Thread carrier() {
        Thread current = Thread.currentThread();
        return Guest.of(current) == null ? Continuations.carrier() : current;
    }

    public static Thread carrier(JavaLangAccess access) {
        return carrier();
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Throwable> RuntimeException sneak(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
