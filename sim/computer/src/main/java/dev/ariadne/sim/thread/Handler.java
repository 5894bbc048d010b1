package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.process.StaticHooks;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The code of a program that receives the uncaught exceptions of a thread. */
@Internal
public enum Handler {
    /** The JVM only prints the exception. */
    NONE,
    /** The thread or one of its groups has a handler. A {@code ForkJoinPool} gives its handler to each worker. */
    OWN,
    /** The process has a default handler. */
    DEFAULT;

    /** Must be called on that thread. This method runs no code of the program. */
    public static Handler of(SimThread current) {
        Thread thread = current.thread();
        Object own = Privileged.field(thread, Thread.class, "uncaughtExceptionHandler");
        if (own != null || overrides(thread, "getUncaughtExceptionHandler")) {
            return OWN;
        }
        for (ThreadGroup group = thread.getThreadGroup(); group != null; group = group.getParent()) {
            if (overrides(group, "uncaughtException", Thread.class, Throwable.class)) {
                return OWN;
            }
        }
        return hasDefault(current) ? DEFAULT : NONE;
    }

    /** Returns whether a class outside the JDK implements a public method of an object. */
    private static boolean overrides(Object object, String method, Class<?>... parameters) {
        try {
            return object.getClass()
                            .getMethod(method, parameters)
                            .getDeclaringClass()
                            .getClassLoader()
                    != null;
        } catch (NoSuchMethodException | LinkageError e) {
            return false;
        }
    }

    /** Each process has its own copy of the field, which is visible only while the hooks are enabled. */
    private static boolean hasDefault(SimThread current) {
        boolean wasInside = current.inside;
        current.inside = false;
        try {
            return StaticHooks.read(null, "java/lang/Thread.defaultUncaughtExceptionHandler") != null;
        } finally {
            current.inside = wasInside;
        }
    }
}
