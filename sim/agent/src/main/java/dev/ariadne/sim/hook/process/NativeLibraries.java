package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.classes.LinuxNames;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.zip.CRC32;

/** Loads JNI libraries that only perform computation, and rejects all other libraries. */
final class NativeLibraries {
    /** Substrings of the file names of libraries that are known to perform only computation. */
    private static final List<String> COMPUTE_ONLY = List.of("zstd-jni", "snappyjava", "lz4-java");

    /** Native storage engines. Their callers have no fallback, and tend to hide the reason why loading failed. */
    private static final List<String> NATIVE_STORAGE = List.of("rocksdb", "sqlite", "leveldb", "lmdb", "duckdb");

    /** Native transports. Their callers fall back to NIO, so rejecting such a library needs no remark. */
    private static final List<String> OPTIONAL_TRANSPORTS = List.of("netty_transport_native_");

    private static final String COPY_PREFIX = "ariadne-native";

    private static final MethodHandle LOAD = loadMethod("load0");
    private static final MethodHandle LOAD_BY_NAME = loadMethod("loadLibrary0");

    /** Checksums of the libraries that each class loader has loaded. Later processes reuse the loader and its bound native methods. */
    private static final Map<ClassLoader, List<Long>> LOADED = new WeakHashMap<>();

    private NativeLibraries() {}

    private static MethodHandle loadMethod(String name) {
        return Privileged.method(Runtime.class, name, void.class, Class.class, String.class);
    }

    /** Implements {@code System.load}. The file is read in every process, so that a repeated load takes the same simulated time. */
    static void load(Guest guest, Class<?> from, String file) {
        if (isOfJdk(from)) {
            loadFromHost(LOAD, from, file);
            return;
        }
        File library = new File(file);
        if (!library.isAbsolute()) {
            throw new UnsatisfiedLinkError("Expecting an absolute path of the library: " + file);
        }
        String name = library.getName();
        if (!isAllowed(guest, name)) {
            UnsatisfiedLinkError rejection = reject(guest, "java.lang.System.load", name);
            if (library.isFile() && !matches(OPTIONAL_TRANSPORTS, name)) {
                guest.notChecked("native library " + withoutRandomParts(name)
                        + " was not loaded. If it only computes, allow it with Machine.allowNative.");
            }
            throw rejection;
        }
        if (!library.isFile() && matches(guest.allowedNativeCode(), name)) {
            loadFromHost(LOAD, from, file);
            return;
        }
        try {
            byte[] content = Files.readAllBytes(library.toPath());
            loadOnce(from, content, () -> loadTemporary(from, file, content));
        } catch (IOException e) {
            throw (UnsatisfiedLinkError) new UnsatisfiedLinkError("Can't load library: " + file).initCause(e);
        }
    }

    /** Implements {@code System.loadLibrary}. The host's library path is searched only for libraries that the test has allowed. */
    static void loadByName(Guest guest, Class<?> from, String name) {
        if (isOfJdk(from)) {
            loadFromHost(LOAD_BY_NAME, from, name);
            return;
        }
        String fileName = "lib" + name + ".so";
        if (!isAllowed(guest, fileName)) {
            throw reject(guest, "java.lang.System.loadLibrary", name);
        }
        String path = guest.properties().getProperty("java.library.path", "");
        for (String directory : path.split(":", -1)) {
            File library = new File(directory, fileName);
            if (library.isFile()) {
                load(guest, from, library.getAbsolutePath());
                return;
            }
        }
        if (!matches(guest.allowedNativeCode(), fileName)) {
            throw new UnsatisfiedLinkError("no " + name + " in java.library.path: " + path);
        }
        loadFromHost(LOAD_BY_NAME, from, name);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private static boolean isAllowed(Guest guest, String fileName) {
        return !isStorage(fileName)
                && (matches(COMPUTE_ONLY, fileName) || matches(guest.allowedNativeCode(), fileName));
    }

    static boolean isStorage(String name) {
        return matches(NATIVE_STORAGE, name.toLowerCase(Locale.ROOT));
    }

    /** Ends the run unless a machine may call a library that is already loaded. A private copy was checked when a machine loaded it. */
    static void checkCall(Guest guest, String method, String fileName) {
        if (fileName.startsWith(COPY_PREFIX) || isAllowed(guest, fileName)) {
            return;
        }
        String call = method + " in the native library " + withoutRandomParts(fileName);
        throw isStorage(fileName)
                ? rejectStorage(guest, call)
                : guest.refuse(
                        call,
                        "The test has loaded this library outside its machines, and native I/O would bypass the simulation."
                                + " If the library only computes, allow it with Machine.allowNative or -Dsim.native.");
    }

    static Error rejectStorage(Guest guest, String call) {
        return guest.refuse(
                call,
                "The obstacle is native I/O: this library would bypass the simulated disk, so allowNative cannot allow it."
                        + " Configure a storage engine that is written in Java.");
    }

    /** Masks the random parts of a library's name, because they would produce a different message for each seed. */
    private static String withoutRandomParts(String name) {
        return name.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "0000")
                .replaceAll("[0-9a-f-]*[0-9]{4,}[0-9a-f-]*", "*");
    }

    static boolean matches(List<String> parts, String fileName) {
        for (String part : parts) {
            if (fileName.contains(part)) {
                return true;
            }
        }
        return false;
    }

    private static UnsatisfiedLinkError reject(Guest guest, String call, String name) {
        if (isStorage(name)) {
            throw rejectStorage(guest, call + " for the native library " + withoutRandomParts(name));
        }
        return new UnsatisfiedLinkError(
                "native library " + name + " is not loaded on a simulated machine, because native I/O"
                        + " would bypass the simulation. If it only computes, allow it with Machine.allowNative or -Dsim.native.");
    }

    private static void loadFromHost(MethodHandle load, Class<?> from, String library) {
        Guest.beginOutside();
        try {
            load.invokeExact(Runtime.getRuntime(), from, library);
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        } finally {
            Guest.endOutside();
        }
    }

    /** Implements {@code System.load} for a test, outside its machines. */
    static void loadForTest(Class<?> from, String file) {
        try {
            loadOnce(from, Files.readAllBytes(new File(file).toPath()), () -> loadFromHost(LOAD, from, file));
        } catch (IOException e) {
            loadFromHost(LOAD, from, file); // throws the JDK's own error
        }
    }

    private interface Loading {
        void run() throws IOException;
    }

    /**
     * Loads a library unless its class loader has the same content already. The test and each process may extract a library under new names, and
     * native methods that are bound to different copies can crash the JVM.
     */
    private static void loadOnce(Class<?> from, byte[] content, Loading loading) throws IOException {
        Guest.beginOutside();
        try {
            CRC32 checksum = new CRC32();
            checksum.update(content);
            synchronized (LOADED) {
                List<Long> loaded = LOADED.computeIfAbsent(from.getClassLoader(), loader -> new ArrayList<>());
                if (!loaded.contains(checksum.getValue())) {
                    loading.run();
                    loaded.add(checksum.getValue());
                }
            }
        } finally {
            Guest.endOutside();
        }
    }

    /** Loads a private copy, because the JVM binds each file to one class loader. */
    private static void loadTemporary(Class<?> from, String file, byte[] content) throws IOException {
        if (!LinuxNames.IS_LINUX) {
            throw new UnsatisfiedLinkError(file + " is a library for Linux, which this computer cannot load");
        }
        // For a file that is not in ELF format, the JVM would print a warning about the stack guard on the real
        // console.
        if (!Arrays.equals(Arrays.copyOf(content, 4), new byte[] {0x7f, 'E', 'L', 'F'})) {
            throw new UnsatisfiedLinkError(file + ": invalid ELF header");
        }
        Path copy = Files.createTempFile(COPY_PREFIX, ".so");
        try {
            Files.write(copy, content);
            loadFromHost(LOAD, from, copy.toString());
        } catch (UnsatisfiedLinkError e) {
            throw new UnsatisfiedLinkError(String.valueOf(e.getMessage()).replace(copy.toString(), file));
        } finally {
            Files.delete(copy);
        }
    }
}
