package dev.ariadne.sim.hook.file;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the real files that the code of simulated tests uses outside the machines, such as a schema that a test method reads. A saved result of a
 * test depends on them. The collection covers the whole JVM, because a static field can keep a file's content from one test to the next.
 */
public final class RealFileReads {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Set<String> PATHS = ConcurrentHashMap.newKeySet();

    static {
        // The agent reads its cache while it rewrites a class, so the classes that walk a stack must already be loaded
        // then.
        isCalledByTest();
    }

    private RealFileReads() {}

    /** Returns the paths as the tests have written them. They include directories and missing files. */
    public static List<String> all() {
        return PATHS.stream().sorted().toList();
    }

    public static void uses(@Nullable Path path) {
        if (Guest.current() == null && path != null && path.getFileSystem() == FileSystems.getDefault()) {
            usesName(path.toString());
        }
    }

    public static void uses(@Nullable Path path, Set<?> options, FileAttribute<?>[] attributes) {
        uses(path);
    }

    static void usesName(String path) {
        if (Guest.current() == null && !PATHS.contains(path) && isCalledByTest()) {
            PATHS.add(path);
        }
    }

    /** Skips the frames of the JDK and of the hooks, which have no class loader. */
    private static boolean isCalledByTest() {
        return STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type ->
                        type.getClassLoader() != null && type.getClassLoader() != ClassLoader.getPlatformClassLoader())
                .findFirst()
                .filter(ProgramLoaders::isProgram)
                .isPresent());
    }
}
