package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.Reflect;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.io.File;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the calls of JNI methods. A test shares its class loader with its clients, so they can call a library that the test has loaded outside the
 * simulation, in this run or in an earlier one.
 */
public final class NativeCalls {
    private static final String LIBRARIES = NativeCalls.class.getName();

    private NativeCalls() {}

    /** Replaces {@code System.load} in the classes of a test. */
    public static void load(String file, Class<?> from) {
        Guest guest = Guest.current();
        if (guest != null) {
            NativeLibraries.load(guest, from, file);
        } else {
            NativeLibraries.loadForTest(from, file);
        }
    }

    /** Called before a call of a native method. */
    public static void calls(Class<?> type, String method, String descriptor) {
        Guest guest = Guest.current();
        String library = guest == null ? null : libraryOf(type, method, descriptor);
        if (guest != null && library != null) {
            NativeLibraries.checkCall(guest, type.getName() + "." + method, library);
        }
    }

    /** Called before a call that reaches a native storage engine without a direct call of a native method. */
    public static void usesStorage(String library) {
        Guest guest = Guest.current();
        if (guest != null) {
            throw NativeLibraries.rejectStorage(guest, "the native library " + library);
        }
    }

    /** Returns the file name of the library that exports a method, or null if no library of its class loader does. */
    @SuppressWarnings("unchecked")
    private static @Nullable String libraryOf(Class<?> type, String method, String descriptor) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null) {
            return null;
        }
        Guest.beginOutside();
        try {
            var known = (Map<Object, String>)
                    ProgramLoaders.attachments(loader).computeIfAbsent(LIBRARIES, any -> new ConcurrentHashMap<>());
            return known.computeIfAbsent(type.getName(), any -> {
                String symbol = "Java_" + mangle(type.getName()) + "_" + mangle(method);
                return exporter(
                        loader, symbol, symbol + "__" + mangle(descriptor.substring(1, descriptor.indexOf(')'))));
            });
        } finally {
            Guest.endOutside();
        }
    }

    @SuppressWarnings("NullAway") // the JDK's fields and names are never null
    private static @Nullable String exporter(ClassLoader loader, String... symbols) {
        Object libraries = Privileged.field(loader, ClassLoader.class, "libraries");
        Class<?> api = Reflect.type("jdk.internal.loader.NativeLibrary");
        for (Object library : ((Map<?, ?>) Privileged.field(libraries, libraries.getClass(), "libraries")).values()) {
            for (String symbol : symbols) {
                if ((Long) Reflect.call(Reflect.method(api, "find", String.class), library, symbol) != 0) {
                    return new File((String) Reflect.call(Reflect.method(api, "name"), library)).getName();
                }
            }
        }
        return null;
    }

    /** Escapes a name as the JNI specification requires. */
    private static String mangle(String name) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            int escape = "_;[".indexOf(c);
            if (c == '.' || c == '/') {
                text.append('_');
            } else if (escape >= 0) {
                text.append('_').append(escape + 1);
            } else if (c < 128 && Character.isLetterOrDigit(c)) {
                text.append(c);
            } else {
                text.append(String.format(Locale.ROOT, "_0%04x", (int) c));
            }
        }
        return text.toString();
    }
}
