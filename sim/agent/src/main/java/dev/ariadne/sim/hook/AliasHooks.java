package dev.ariadne.sim.hook;

import java.lang.invoke.MethodHandles;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * Lets each process generate its own classes in a {@link ProgramLoader} that earlier processes have used. A loader can define each name only once, so
 * a generated class is defined under an alias. These hooks translate the names that a program passes in to aliases, and {@link Names} translates the
 * aliases back.
 */
public final class AliasHooks {
    private AliasHooks() {}

    /** Filters the class file that is passed to {@code Lookup.defineClass}. */
    public static byte @Nullable [] defines(MethodHandles.Lookup lookup, byte @Nullable [] file) {
        if (file == null
                || !(lookup.lookupClass().getClassLoader() instanceof ProgramLoader loader)
                || !Guest.isHere()) {
            return file;
        }
        Guest.beginOutside();
        try {
            return loader.generates(file);
        } finally {
            Guest.endOutside();
        }
    }

    /** Filters the name that is passed to {@code ClassLoader.defineClass}. The class file is changed later, when it is rewritten. */
    public static @Nullable String defines(
            ClassLoader definer,
            @Nullable String name,
            byte @Nullable [] bytes,
            int offset,
            int length,
            @Nullable ProtectionDomain domain) {
        if (bytes == null || !(definer instanceof ProgramLoader loader) || !Guest.isHere()) {
            return name;
        }
        Guest.beginOutside();
        try {
            byte[] file = new byte[length];
            System.arraycopy(bytes, offset, file, 0, length);
            loader.generates(file);
            return name == null ? null : loader.jvmName(name);
        } finally {
            Guest.endOutside();
        }
    }

    /** Filters the name that is passed to {@code Class.forName}. */
    public static @Nullable String finds(@Nullable String name) {
        Guest guest = Guest.current();
        return guest == null ? name : finds(guest.systemLoader(), name);
    }

    public static @Nullable String finds(@Nullable String name, Class<?> caller) {
        return finds(name);
    }

    public static @Nullable String finds(@Nullable String name, boolean initializes, @Nullable ClassLoader loader) {
        return finds(loader, name);
    }

    public static @Nullable String finds(
            @Nullable String name, boolean initializes, @Nullable ClassLoader loader, Class<?> caller) {
        return finds(loader, name);
    }

    /** Filters the name that is passed to {@code ClassLoader.findLoadedClass}. */
    public static @Nullable String finds(@Nullable ClassLoader loader, @Nullable String name) {
        ProgramLoader owner = name == null || name.indexOf('$') < 0 ? null : ProgramLoaders.owner(loader);
        if (owner == null || name == null) {
            return name;
        }
        Guest.beginOutside();
        try {
            return owner.jvmName(name);
        } finally {
            Guest.endOutside();
        }
    }
}
