package dev.ariadne.sim.loading;

import com.google.common.base.Splitter;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.library.TestJars;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The real files that machines may read: the JDK, the JVM's class path, and programs that were added later. */
public final class ClassPath {
    private static final ClassLoader APPLICATION = ClassLoader.getSystemClassLoader();
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final List<Path> OF_JVM = entries();
    private static final CopyOnWriteArrayList<Path> ENTRIES = new CopyOnWriteArrayList<>(withRealPaths(OF_JVM));

    private ClassPath() {}

    /** Triggers the reading of the JVM's class path in advance, because a simulated thread cannot read it. */
    public static void load() {}

    /** Adds jars and directories of classes, and the files that their manifests name. */
    static void add(List<Path> files) {
        List<Path> given = files.stream().map(Path::toAbsolutePath).toList();
        for (Path entry : Manifests.withReferences(given)) {
            // The manifest entry "." must not hide the simulated files below the jar's directory from all machines.
            if (given.contains(entry) || given.stream().noneMatch(jar -> jar.startsWith(entry))) {
                ENTRIES.addIfAbsent(entry);
            }
        }
    }

    /** Adds the files that a launcher passed to its own class loaders instead of to the JVM. */
    static void addEntriesOf(ClassLoader loader) {
        add(entriesOf(loader).stream().filter(entry -> !OF_JVM.contains(entry)).toList());
    }

    public static boolean contains(Path path) {
        for (Path entry : ENTRIES) { // every file operation calls this method, and a stream would be much slower
            if (path.startsWith(entry)) {
                return true;
            }
        }
        return path.startsWith(JDK);
    }

    static boolean isOfLauncher(URL resource) {
        return TestJars.OF_LAUNCHERS.matcher(resource.getPath()).find();
    }

    /** Returns the value of {@code java.class.path} for a program whose classes come from the given loader. */
    static String property(ClassLoader loader) {
        return visibleEntries(loader).stream().map(MachinePaths::inSearchPath).collect(Collectors.joining(":"));
    }

    /** Returns the class path of a loader, without the jars of the launcher. */
    public static List<Path> visibleEntries(ClassLoader loader) {
        return entriesOf(loader).stream()
                .filter(entry -> !TestJars.OF_LAUNCHERS
                        .matcher(MachinePaths.text(entry.toString()))
                        .find())
                .distinct()
                .toList();
    }

    /** Returns the {@linkplain #visibleEntries class path} of a loader, followed by the files that its manifests name. */
    public static List<Path> withReferences(ClassLoader loader) {
        return withReferences(visibleEntries(loader));
    }

    /** Returns the given entries, followed by the files that their manifests name. */
    public static List<Path> withReferences(List<Path> entries) {
        return Manifests.withReferences(entries);
    }

    /** Returns whether a loader finds classes only in the JDK and on its {@linkplain #visibleEntries class path}. */
    public static boolean describes(@Nullable ClassLoader loader) {
        if (loader == null
                || loader == APPLICATION
                || loader == ClassLoader.getPlatformClassLoader()
                || loader instanceof ProgramParent) {
            return true;
        }
        // Any other subclass could generate or change classes.
        return loader instanceof URLClassLoader urls
                && (loader.getClass() == URLClassLoader.class || loader.getParent() instanceof ProgramParent)
                && Stream.of(urls.getURLs()).allMatch(url -> url.getProtocol().equals("file"))
                && describes(loader.getParent());
    }

    /** Replaces the real locations in a line of output with names that are the same on every computer and under every build tool. */
    public static String withStableNames(String line, String classPath) {
        if (line.indexOf('/') < 0) {
            return line;
        }
        String stable = classPath.contains(":") ? line.replace(classPath, "<class path>") : line;
        for (Path entry : ENTRIES) {
            String real = MachinePaths.text(entry.toString());
            if (entry.getNameCount() > 1 && stable.contains(real)) {
                stable = stable.replace(real, real.endsWith(".jar") ? "<lib>/" + entry.getFileName() : "<classes>");
            }
        }
        return stable.replace(MachinePaths.text(JDK.toString()), "<jdk>");
    }

    private static List<Path> entriesOf(@Nullable ClassLoader loader) {
        if (loader == null || loader instanceof ProgramParent) {
            return List.of();
        }
        if (loader instanceof ProgramSpace space) {
            return entriesOf(space.program().parent());
        }
        List<Path> paths = new ArrayList<>(entriesOf(loader.getParent()));
        if (loader instanceof URLClassLoader urls) {
            for (URL url : urls.getURLs()) {
                if (url.getProtocol().equals("file")) {
                    paths.add(Manifests.pathOf(url));
                }
            }
        } else if (loader == APPLICATION) {
            paths.addAll(OF_JVM);
        }
        return paths;
    }

    /** Adds the targets of symbolic links, because the application class loader names its resources by their real paths. */
    private static List<Path> withRealPaths(List<Path> entries) {
        List<Path> paths = new ArrayList<>(entries);
        for (Path entry : entries) {
            try {
                Path real = entry.toRealPath();
                if (!real.equals(entry)) {
                    paths.add(real);
                }
            } catch (IOException e) {
                // The JVM also ignores an entry that does not exist.
            }
        }
        return paths;
    }

    private static List<Path> entries() {
        List<Path> paths = new ArrayList<>();
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            for (String entry :
                    Splitter.on(File.pathSeparator).omitEmptyStrings().split(System.getProperty(property, ""))) {
                Path path = Path.of(entry).toAbsolutePath().normalize();
                paths.add(path);
                if (entry.endsWith(".jar")) {
                    paths.addAll(Manifests.references(path));
                }
            }
        }
        return paths;
    }
}
