package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.thread.ThreadHooks;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Restricts foreign calls from simulated threads to functions that only perform computation. */
public final class ForeignHooks {
    private static final Set<String> COMPUTE_ONLY = Set.of(("malloc calloc realloc free aligned_alloc posix_memalign"
                    + " memcpy memmove memset memcmp memchr bcmp strlen strnlen strcmp strncmp strcpy strncpy strcat strchr"
                    + " strrchr strstr strdup atoi atol strtol strtod toupper tolower snprintf sprintf qsort bsearch abs labs"
                    + " sqrt cbrt pow exp log log2 log10 sin cos tan asin acos atan atan2 floor ceil round fabs fmod hypot")
            .split(" ", -1));

    /** The symbols that have been looked up, by address. Aliases such as memcpy and memmove share an address. */
    private static final Map<Long, Symbol> SYMBOLS = new ConcurrentHashMap<>();

    private record Symbol(String name, String library) {}

    private ForeignHooks() {}

    /** Records the result of a symbol lookup. */
    public static long found(long address, Object library, String name) throws Throwable {
        if (address != 0) {
            Guest.beginOutside();
            try {
                String path = (String) Privileged.method(library.getClass(), "name", String.class)
                        .invoke(library);
                SYMBOLS.put(address, new Symbol(name, path.substring(path.lastIndexOf('/') + 1)));
            } finally {
                Guest.endOutside();
            }
        }
        return address;
    }

    /** Makes a downcall handle check its target, which is its first argument, whenever it is invoked. */
    public static MethodHandle guarded(MethodHandle downcall) throws ReflectiveOperationException {
        Guest.beginOutside();
        try {
            Class<?> segment = downcall.type().parameterType(0);
            MethodHandle check = MethodHandles.lookup()
                    .findStatic(ForeignHooks.class, "check", MethodType.methodType(void.class, long.class));
            MethodHandle address = Privileged.method(segment, "address", long.class);
            return MethodHandles.foldArguments(downcall, MethodHandles.filterArguments(check, 0, address));
        } finally {
            Guest.endOutside();
        }
    }

    static void check(long address) {
        Guest guest = Guest.current();
        if (guest == null) {
            return;
        }
        Symbol symbol = SYMBOLS.get(address);
        if (symbol == null) {
            throw guest.refuse(
                    "a native function through a pointer", "Look the function up by name, so that it can be checked.");
        }
        if (NativeLibraries.isStorage(symbol.library)) {
            throw NativeLibraries.rejectStorage(guest, "the native function " + symbol.name + " of " + symbol.library);
        }
        if (!COMPUTE_ONLY.contains(symbol.name)
                && !guest.allowedNativeCode().contains(symbol.name)
                && !NativeLibraries.matches(guest.allowedNativeCode(), symbol.library)) {
            throw guest.refuse(
                    "the native function " + symbol.name + " of " + symbol.library,
                    "Native I/O, clocks and threads would bypass the simulation. If the function only computes,"
                            + " allow it with Machine.allowNative or -Dsim.native.");
        }
    }

    /** Replaces the JDK's warning about {@code sun.misc.Unsafe}, which only the first process of a JVM would print. */
    public static void allowUnsafe() {}

    public static boolean isSimulated(Module module) {
        return ThreadHooks.isCurrentSimulated();
    }

    /** Replaces the JDK's check of native access, which warns on the real console once per JVM. */
    public static void allow(Module module, Class<?> owner, String method, @Nullable Class<?> caller, boolean isJni) {}

    public static void allow(Module module, Class<?> owner, String method, @Nullable Class<?> caller) {}

    public static void allow(Module module, Class<?> owner, String method) {}

    /** The host's first native call enables native access for all unnamed modules. A machine must not see that, because Netty would then use malloc. */
    public static boolean hasNativeAccess(boolean real, Module module) {
        return real && (module.isNamed() || !Guest.isHere());
    }
}
