package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.install.ModuleAccess;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The parent of a loader for a program's own jars and directories. It finds only the classes that machines share with the simulator. Its own
 * parent is the system class loader, because {@code ServiceLoader} finds the services of some JDK modules, such as the compiler, by following the
 * chain of parents.
 */
public final class ProgramParent extends ClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final List<Path> files;
    private final ModuleAccess access;

    /** Whether the code of a simulated test created the loader. Each run initializes the test class again, and so creates another loader. */
    private final boolean isOfRun;

    /** Selects the shared class files outside the JDK that the program can load. */
    private volatile Predicate<String> isNeeded = file -> true;

    private ProgramParent(List<Path> files, ModuleAccess access, boolean isOfRun) {
        super(getSystemClassLoader());
        this.files = List.copyOf(files);
        this.access = access;
        this.isOfRun = isOfRun;
        ClassPath.add(files);
    }

    /** Returns the parent for a loader that a test creates. */
    public static ClassLoader of(List<Path> files) {
        // An instanceof test would load ProgramSpace, which needs the agent.
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        boolean isInRun =
                context != null && context.getClass().getPackageName().equals(ProgramParent.class.getPackageName());
        return new ProgramParent(files, ModuleAccess.NONE, isInRun);
    }

    /** @param isIsolated whether the loader finds Ariadne and the test libraries only if the given files contain them */
    static ClassLoader newLoader(List<Path> files, ModuleAccess access, boolean isIsolated) {
        ProgramParent parent = new ProgramParent(files, access, false);
        URLClassLoader loader = new URLClassLoader(urls(files), parent);
        parent.isNeeded = file -> !isIsolated || loader.findResource(file) != null;
        return loader;
    }

    /** Returns a loader that all runs share in place of the given one, so that they can reuse its rewritten classes. */
    public static ClassLoader forAllRuns(ClassLoader loader) {
        return loader.getParent() instanceof ProgramParent parent && parent.isOfRun
                ? LoaderCache.loader(parent.files, parent.access, false)
                : loader;
    }

    /** Returns the JDK packages that a program from the given loader may use in addition to the exported ones. */
    public static ModuleAccess accessOf(ClassLoader loader) {
        return loader.getParent() instanceof ProgramParent parent ? parent.access : ModuleAccess.NONE;
    }

    public static URL[] urls(List<Path> files) {
        return files.stream().map(ProgramParent::url).toArray(URL[]::new);
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("no file: " + file, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        try {
            return getPlatformClassLoader().loadClass(name);
        } catch (ClassNotFoundException e) {
            if (ProgramSource.isShared(name) && isNeeded.test(name.replace('.', '/') + ".class")) {
                return ProgramParent.class.getClassLoader().loadClass(name);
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
