package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.ModuleAccess;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the classes of a program in its own jars and directories, and not on the JVM's class path. */
public class FileLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final List<Path> files;
    private final ModuleAccess access;

    /** Whether the code of a simulated test created this loader. Each run initializes the test class again, and so creates another loader. */
    private boolean isOfRun;

    protected FileLoader(List<Path> files) {
        this(files, ModuleAccess.NONE, new Shared());
        // An instanceof test would load ProgramSpace, which needs the agent.
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        isOfRun = context != null
                && context.getClass().getPackageName().equals(FileLoader.class.getPackageName())
                && !(context instanceof FileLoader);
    }

    private FileLoader(List<Path> files, ModuleAccess access, Shared parent) {
        super(files.stream().map(FileLoader::url).toArray(URL[]::new), parent);
        this.files = List.copyOf(files);
        this.access = access;
        ClassPath.add(files);
    }

    /** @param isIsolated whether the loader finds Ariadne and the test libraries only if the given files contain them */
    static FileLoader of(List<Path> files, ModuleAccess access, boolean isIsolated) {
        Shared parent = new Shared();
        FileLoader loader = new FileLoader(files, access, parent);
        parent.isNeeded = file -> !isIsolated || loader.findResource(file) != null;
        return loader;
    }

    /** Returns a loader for the same files that all runs share, so that they can reuse its rewritten classes. */
    public final ClassLoader forAllRuns() {
        return isOfRun ? LoaderCache.loader(files, access, false) : this;
    }

    /** Returns the JDK packages that a program from the given loader may use in addition to the exported ones. */
    public static ModuleAccess accessOf(ClassLoader loader) {
        return loader instanceof FileLoader files ? files.access : ModuleAccess.NONE;
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("no file: " + file, e);
        }
    }

    /**
     * A parent loader that finds only the classes that machines share with the simulator. Its own parent is the system class loader, because
     * {@code ServiceLoader} finds the services of some JDK modules, such as the compiler, by following the chain of parents.
     */
    private static final class Shared extends ClassLoader {
        static {
            registerAsParallelCapable();
        }

        /** Selects the shared class files outside the JDK that the program can load. */
        volatile Predicate<String> isNeeded = file -> true;

        Shared() {
            super(getSystemClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            try {
                return getPlatformClassLoader().loadClass(name);
            } catch (ClassNotFoundException e) {
                if (ProgramSource.isShared(name) && isNeeded.test(name.replace('.', '/') + ".class")) {
                    return FileLoader.class.getClassLoader().loadClass(name);
                }
                throw e;
            }
        }

        @Override
        public @Nullable URL getResource(String name) {
            return getPlatformClassLoader().getResource(name);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return getPlatformClassLoader().getResources(name);
        }
    }
}
