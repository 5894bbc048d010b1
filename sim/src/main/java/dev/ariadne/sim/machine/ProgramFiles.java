package dev.ariadne.sim.machine;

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

/** Loads programs only from their own jars and directories, so that they can use different library versions from the simulator or the test. */
public final class ProgramFiles extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final ModuleAccess access;

    /** @param files jars and class directories, in search order */
    public ProgramFiles(List<Path> files) {
        this(files, ModuleAccess.NONE, new Shared());
    }

    private ProgramFiles(List<Path> files, ModuleAccess access, Shared parent) {
        super(files.stream().map(ProgramFiles::url).toArray(URL[]::new), parent);
        this.access = access;
        ClassPath.add(files);
    }

    /** Returns a loader that finds Ariadne and the test libraries only if the given files contain them. */
    static ProgramFiles isolated(List<Path> files, ModuleAccess access) {
        Shared parent = new Shared();
        ProgramFiles loader = new ProgramFiles(files, access, parent);
        parent.isNeeded = file -> loader.findResource(file) != null;
        return loader;
    }

    /** Returns the JDK packages that a program from the given loader may use in addition to the exported ones. */
    static ModuleAccess accessOf(ClassLoader loader) {
        return loader instanceof ProgramFiles files ? files.access : ModuleAccess.NONE;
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
                    return ProgramFiles.class.getClassLoader().loadClass(name);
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
