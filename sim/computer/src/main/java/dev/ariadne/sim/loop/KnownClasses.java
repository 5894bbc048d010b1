package dev.ariadne.sim.loop;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Set;

/** The classes of the JDK whose results depend only on the objects that they are given. An omission only keeps a loop from being found futile. */
final class KnownClasses {
    private static final Set<String> PACKAGES = Set.of(
            "java.lang",
            "java.math",
            "java.time",
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.concurrent.locks",
            "java.util.function",
            "java.util.stream");

    /** These classes have state outside their objects. */
    private static final Set<String> STATEFUL = Set.of(
            "java.lang.ClassValue",
            "java.lang.InheritableThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessHandle",
            "java.lang.Runtime",
            "java.lang.ScopedValue",
            "java.lang.System",
            "java.lang.ThreadLocal",
            "java.util.concurrent.ThreadLocalRandom");

    private static final Set<String> STATEFUL_METHODS = Set.of("random", "shuffle", "randomUUID", "wait", "sleep");

    /** The thread itself reports each reading of a clock. */
    private static final Set<String> OF_SYSTEM =
            Set.of("arraycopy", "identityHashCode", "nanoTime", "currentTimeMillis");

    /** The fields that these classes declare belong to the JVM or to the simulator. */
    private static final List<Class<?>> OPAQUE = List.of(
            Class.class,
            ClassLoader.class,
            MethodHandle.class,
            Module.class,
            Thread.class,
            ThreadGroup.class,
            ThreadLocal.class,
            Throwable.class,
            VarHandle.class);

    private KnownClasses() {}

    static boolean isKnownCall(Class<?> owner, String method, String descriptor) {
        if (owner == System.class) {
            return OF_SYSTEM.contains(method);
        } else if (isUnsafe(owner)) {
            return !descriptor.startsWith("(J"); // an address outside the heap
        }
        return owner == VarHandle.class
                || (PACKAGES.contains(owner.getPackageName())
                        && !STATEFUL.contains(owner.getName())
                        && !STATEFUL_METHODS.contains(method));
    }

    /** Returns whether a class accesses fields that its caller's code does not name. */
    static boolean accessesAnyField(Class<?> owner) {
        return owner == VarHandle.class || isUnsafe(owner) || owner.getName().endsWith("FieldUpdater");
    }

    /** Returns whether the fields that a class declares are a part of a loop's state. */
    static boolean hasKnownFields(Class<?> type) {
        return PACKAGES.contains(type.getPackageName()) && !STATEFUL.contains(type.getName());
    }

    static boolean isOpaque(Class<?> type) {
        return isUnsafe(type) || OPAQUE.stream().anyMatch(each -> each.isAssignableFrom(type));
    }

    private static boolean isUnsafe(Class<?> type) {
        return type.getName().equals("sun.misc.Unsafe") || type.getName().equals("jdk.internal.misc.Unsafe");
    }
}
