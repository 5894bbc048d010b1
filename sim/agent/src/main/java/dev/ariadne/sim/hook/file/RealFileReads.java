package dev.ariadne.sim.hook.file;

import dev.ariadne.sim.hook.Guest;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the real files that the methods of simulated tests use outside the machines, such as a schema. A saved result of a test depends on
 * them. The collection covers the whole JVM, because a static field can keep a file's content from one test to the next.
 *
 * <p>The agent calls these hooks while it reads its cache for a class that is being loaded, so they must not load any class themselves. That
 * excludes a {@code StackWalker}.
 */
public final class RealFileReads {
    private static final String ARIADNE = "dev.ariadne.sim.";
    private static final String HOOKS = ARIADNE + "hook.";
    private static final Set<String> PATHS = ConcurrentHashMap.newKeySet();
    private static final Set<Thread> TEST_THREADS = ConcurrentHashMap.newKeySet();

    static {
        isCalledByTest(); // loads the classes that it needs
    }

    private RealFileReads() {}

    /** Declares that the current thread runs a test method until it calls {@link #testEnds}. */
    public static void testBegins() {
        TEST_THREADS.add(Thread.currentThread());
    }

    public static void testEnds() {
        TEST_THREADS.remove(Thread.currentThread());
    }

    /** Returns the paths as the tests have written them. They include directories and missing files. */
    public static List<String> all() {
        return PATHS.stream().sorted().toList();
    }

    public static void uses(@Nullable Path path) {
        if (isInTest() && path != null && path.getFileSystem() == FileSystems.getDefault()) {
            usesName(path.toString());
        }
    }

    public static void uses(@Nullable Path path, Set<?> options, FileAttribute<?>[] attributes) {
        uses(path);
    }

    static void usesName(String path) {
        if (isInTest() && !isOwnClass(path) && !PATHS.contains(path) && isCalledByTest()) {
            PATHS.add(path);
        }
    }

    /** A class loader looks for each of Ariadne's classes in the test's folders first, and a stack trace for each lookup would be costly. */
    private static boolean isOwnClass(String path) {
        return path.endsWith(".class") && path.replace('\\', '/').contains("/dev/ariadne/sim/");
    }

    private static boolean isInTest() {
        Thread thread = Thread.currentThread();
        return Guest.of(thread) == null && TEST_THREADS.contains(thread);
    }

    /** Ariadne's own files, such as its caches, change in every job. */
    private static boolean isCalledByTest() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            String module = frame.getModuleName();
            boolean isOfJdk = module != null && (module.startsWith("java.") || module.startsWith("jdk."));
            if (!isOfJdk && !frame.getClassName().startsWith(HOOKS)) {
                return !frame.getClassName().startsWith(ARIADNE);
            }
        }
        return false;
    }
}
