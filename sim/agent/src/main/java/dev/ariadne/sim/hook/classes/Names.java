package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.library.Mockito;
import org.jspecify.annotations.Nullable;

/**
 * Makes the names of generated classes deterministic, because the JVM includes an address and a counter in them. Also hides
 * {@linkplain AliasHooks aliases}.
 */
public class Names {
    private static final long NAME = Guest.UNSAFE.objectFieldOffset(Class.class, "name");
    private static final long METHOD = Guest.UNSAFE.objectFieldOffset(StackTraceElement.class, "methodName");
    private static final long DECLARING_CLASS =
            Guest.UNSAFE.objectFieldOffset(StackTraceElement.class, "declaringClass");

    /** An alias consists of the original name, this text, a number and {@link #ALIAS_END}. */
    private static final String ALIAS = "$ariadne#";

    private static final char ALIAS_END = '~';

    /** The prefix of the generated methods that replace the static initializers of a program. */
    private static final String INITIALIZER = "$ariadne$";

    private static final String LAMBDA = "$$Lambda";

    protected Names() {}

    /** Renames a generated initializer method to {@code <clinit>} in a new stack trace element, because programs look for that name. */
    public static void settle(StackTraceElement element) {
        if (element.getMethodName().startsWith(INITIALIZER)) {
            Guest.UNSAFE.putReference(element, METHOD, "<clinit>");
        }
        if (isAlias(element.getClassName())) {
            Guest.UNSAFE.putReference(element, DECLARING_CLASS, withoutAliases(element.getClassName()));
        }
    }

    /** Returns the alias of a class for one process. The generation identifies the process among those that have used the loader. */
    public static String alias(String name, int generation) {
        return name + ALIAS + generation + ALIAS_END;
    }

    /** Whether a class, or the element class of an array, has an alias as its name. */
    public static boolean isAlias(String name) {
        int last = name.length() - 1;
        return last > 0 && name.charAt(name.charAt(last) == ';' ? last - 1 : last) == ALIAS_END && name.contains(ALIAS);
    }

    /** Replaces each alias in a text with the name that the program chose. */
    public static String withoutAliases(String text) {
        int start = text.indexOf(ALIAS);
        int end = start < 0 ? -1 : text.indexOf(ALIAS_END, start);
        return end < 0 ? text : text.substring(0, start).concat(withoutAliases(text.substring(end + 1)));
    }

    /** Filters the message of an exception, in which the JVM may have named classes. */
    public static @Nullable String message(@Nullable String message, Throwable thrown) {
        return message == null ? null : withoutAliases(message);
    }

    public static @Nullable String message(@Nullable String message, NullPointerException thrown) {
        return message(message, (Throwable) thrown);
    }

    /** Returns the part of a name that is the same in every JVM. Only the name of a hidden class has an address, and possibly a counter. */
    static String stable(String name) {
        int mock = name.indexOf(Mockito.MOCK_SUFFIX);
        if (mock >= 0) {
            return withoutAliases(name.substring(0, mock + Mockito.MOCK_SUFFIX.length()));
        }
        int address = name.indexOf('/');
        if (address < 0) {
            return LinuxNames.of(withoutAliases(name));
        }
        String declared = name.substring(0, address);
        return withoutAliases(
                isOfLambda(declared)
                        ? declared.substring(0, declared.lastIndexOf(LAMBDA) + LAMBDA.length())
                        : declared);
    }

    /** Returns whether the name of a hidden class, without its address, has the form that the JDK uses for lambdas. */
    public static boolean isOfLambda(String name) {
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        // Older releases append a dollar sign and a counter.
        return name.substring(0, end).endsWith(end < name.length() ? LAMBDA + "$" : LAMBDA);
    }

    /** Returns whether {@link #getName} must replace {@code Class.getName}. */
    public static boolean mayBeUnstable(Class<?> type) {
        Object known = Guest.UNSAFE.getReference(type, NAME);
        return (known == null
                        || isAlias((String) known)
                        || endsWithAddress((String) known)
                        || LinuxNames.replaces((String) known))
                && Guest.isHere();
    }

    /** Recognizes the name of a hidden class. {@code Class.isHidden} is a native call, which is too slow for every {@code getName}. */
    private static boolean endsWithAddress(String name) {
        for (int at = name.length() - 1; at > 1; at--) {
            char digit = name.charAt(at);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
                return digit == 'x' && name.charAt(at - 2) == '/';
            }
        }
        return false;
    }

    public static String getName(Class<?> type) {
        Object known = Guest.UNSAFE.getReference(type, NAME);
        Guest guest = Guest.required();
        guest.inside = true;
        try {
            String name = known == null ? type.getName() : (String) known;
            if (type.isHidden()) {
                return stable(name);
            }
            return isAlias(name) ? withoutAliases(name).intern() : LinuxNames.of(name);
        } finally {
            guest.inside = false;
        }
    }
}
