package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import java.net.URL;
import java.net.URLClassLoader;
import org.jspecify.annotations.Nullable;

/**
 * Lets processes reuse the classes of a <em>launcher loader</em>: a class loader that a program creates, and whose rules for finding classes are known.
 *
 * <p>The program constructs its loader as usual, but then receives the equivalent loader of an earlier process, which takes over the new loader's
 * fields. The JVM does not request a class from a loader twice, so the program's code for finding classes would run in the first process only. These
 * hooks therefore replace that code in all processes. The code for finding resources is not replaced.
 */
public final class LauncherHooks {
    private LauncherHooks() {}

    /** Filters a loader that a program has just constructed. */
    public static ClassLoader constructed(ClassLoader loader) {
        Guest guest = Guest.current();
        ProgramLoader owner = ProgramLoaders.owner(loader);
        if (guest == null || owner == null) {
            return loader;
        }
        Guest.beginOutside();
        try {
            return owner.reuse(loader, guest);
        } finally {
            Guest.endOutside();
        }
    }

    /** Filters the result of {@code URLClassLoader.newInstance}. */
    public static URLClassLoader constructed(URLClassLoader loader, URL[] urls) {
        return (URLClassLoader) constructed(loader);
    }

    public static URLClassLoader constructed(URLClassLoader loader, URL[] urls, @Nullable ClassLoader parent) {
        return (URLClassLoader) constructed(loader);
    }

    public static boolean isReused(ClassLoader loader) {
        return !(loader instanceof ProgramLoader) && ProgramLoaders.reuser(loader) != null;
    }

    public static boolean isReused(URLClassLoader loader) {
        return isReused((ClassLoader) loader);
    }

    /** Replaces {@code loadClass}. */
    public static Class<?> load(ClassLoader loader, String name, boolean resolves) throws ClassNotFoundException {
        ProgramLoader owner = ProgramLoaders.reuser(loader);
        if (owner == null) {
            throw new ClassNotFoundException(name);
        }
        Guest.beginOutside();
        try {
            return owner.load(loader, name);
        } finally {
            Guest.endOutside();
        }
    }

    /** Replaces {@code findClass}, which does not delegate to the parent. */
    public static Class<?> find(URLClassLoader loader, String name) throws ClassNotFoundException {
        Class<?> type = load(loader, name, false);
        if (type.getClassLoader() != loader) {
            throw new ClassNotFoundException(name);
        }
        return type;
    }
}
