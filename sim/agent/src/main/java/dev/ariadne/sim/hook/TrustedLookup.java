package dev.ariadne.sim.hook;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;

/** Holds the JDK's own lookup, which can reach the members of any class in any module. */
final class TrustedLookup {
    static final MethodHandles.Lookup LOOKUP = find();

    private TrustedLookup() {}

    private static MethodHandles.Lookup find() {
        try {
            Guest.UNSAFE.ensureClassInitialized(MethodHandles.Lookup.class);
            Field field = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
            return (MethodHandles.Lookup)
                    Guest.UNSAFE.getReference(MethodHandles.Lookup.class, Guest.UNSAFE.staticFieldOffset(field));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("Unsupported JDK " + Runtime.version() + ": no trusted lookup", e);
        }
    }
}
