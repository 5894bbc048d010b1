package dev.ariadne.sim.hook;

import java.util.Objects;

/** Names of classes that are made while a program runs. The JVM gives them an address and a count of what was made before. */
public final class Names {
    private static final long NAME = offset(Class.class, "name");
    private static final long METHOD = offset(StackTraceElement.class, "methodName");

    /** Begins the names of the methods that programs are given in the place of their static initialisers. */
    private static final String INITIALIZER = "$ariadne$";

    private Names() {}

    private static long offset(Class<?> type, String field) {
        try {
            return Guest.UNSAFE.objectFieldOffset(type.getDeclaredField(field));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(type + " has no " + field + " on JDK " + Runtime.version(), e);
        }
    }

    /** Once an element of a stack trace is filled in: a static initialiser has the name that programs look for. */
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

    /** In the place of {@code Class.getName}, for hidden classes that a simulated thread asks for their name. */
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
