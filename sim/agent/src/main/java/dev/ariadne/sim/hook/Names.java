package dev.ariadne.sim.hook;

import java.util.Objects;

/** Stabilizes the names of generated classes, in which the JVM includes an address and a counter. */
public final class Names {
    private static final long NAME = offset(Class.class, "name");
    private static final long METHOD = offset(StackTraceElement.class, "methodName");

    /** The prefix of the generated methods that replace the static initializers of a program. */
    private static final String INITIALIZER = "$ariadne$";

    private Names() {}

    private static long offset(Class<?> type, String field) {
        try {
            return Guest.UNSAFE.objectFieldOffset(type.getDeclaredField(field));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(type + " has no " + field + " on JDK " + Runtime.version(), e);
        }
    }

    /** Renames such a method to {@code <clinit>} in a new stack trace element, because programs look for that name. */
    public static void settle(StackTraceElement element) {
        if (element.getMethodName().startsWith(INITIALIZER)) {
            Guest.UNSAFE.putReference(element, METHOD, "<clinit>");
        }
    }

    /** The part of a name that is the same in every JVM. */
    static String stable(String name) {
        int lambda = name.indexOf("$$Lambda");
        int end = lambda < 0 ? name.indexOf('/') : lambda + "$$Lambda".length();
        return end < 0 ? name : name.substring(0, end);
    }

    /** Returns whether {@link #getName} must replace {@code Class.getName}. */
    public static boolean isHidden(Class<?> type) {
        return type.isHidden() && Guest.isHere();
    }

    public static String getName(Class<?> type) {
        Object known = Guest.UNSAFE.getReference(type, NAME);
        Guest guest = Objects.requireNonNull(Guest.current());
        guest.inside = true;
        try {
            return stable(known == null ? type.getName() : (String) known);
        } finally {
            guest.inside = false;
        }
    }
}
