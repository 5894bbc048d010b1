package dev.ariadne.sim.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** Gives hooks access to private members of the JDK without opening their packages to programs. */
public final class Privileged {
    /** The JDK's own lookup, which can reach the members of any class in any module. */
    public static final Lookup LOOKUP = trustedLookup();

    private Privileged() {}

    private static Lookup trustedLookup() {
        try {
            Guest.UNSAFE.ensureClassInitialized(Lookup.class);
            var field = Lookup.class.getDeclaredField("IMPL_LOOKUP");
            return (Lookup) Guest.UNSAFE.getReference(
                    Guest.UNSAFE.staticFieldBase(field), Guest.UNSAFE.staticFieldOffset(field));
        } catch (NoSuchFieldException e) {
            throw unsupported(e);
        }
    }

    public static MethodHandle constructor(Class<?> type, Class<?>... parameters) {
        try {
            return LOOKUP.findConstructor(type, MethodType.methodType(void.class, parameters));
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    public static MethodHandle method(Class<?> type, String name, Class<?> result, Class<?>... parameters) {
        try {
            return LOOKUP.findVirtual(type, name, MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    public static MethodHandle staticMethod(Class<?> type, String name, Class<?> result, Class<?>... parameters) {
        try {
            return LOOKUP.findStatic(type, name, MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Finds the class's own implementation of a method, which bypasses the overrides of its subclasses. */
    public static MethodHandle special(Class<?> type, String name, Class<?> result, Class<?>... parameters) {
        try {
            return LOOKUP.findSpecial(type, name, MethodType.methodType(result, parameters), type);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Reads a reference field that the given class declares. */
    public static @Nullable Object field(Object object, Class<?> type, String name) {
        return Guest.UNSAFE.getReference(object, Guest.UNSAFE.objectFieldOffset(type, name));
    }

    public static boolean booleanField(Object object, Class<?> type, String name) {
        return Guest.UNSAFE.getBoolean(object, Guest.UNSAFE.objectFieldOffset(type, name));
    }

    public static int intField(Object object, Class<?> type, String name) {
        return Guest.UNSAFE.getInt(object, Guest.UNSAFE.objectFieldOffset(type, name));
    }

    private static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException(
                "Unsupported JDK " + Runtime.version() + ": its internals have changed (" + cause.getMessage() + ")",
                cause);
    }

    /** Throws a possibly checked exception unchanged. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
