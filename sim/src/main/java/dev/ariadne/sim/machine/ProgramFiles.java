package dev.ariadne.sim.machine;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads programs only from their own jars and directories, so that they can use different library versions from the simulator or the test. */
public final class ProgramFiles extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /** @param files jars and class directories, in search order */
    public ProgramFiles(List<Path> files) {
        super(files.stream().map(ProgramFiles::url).toArray(URL[]::new), new Shared());
        ClassPath.add(files);
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("no file: " + file, e);
        }
    }

    /** A parent loader that finds only the classes that machines share with the simulator. */
    private static final class Shared extends ClassLoader {
        static {
            registerAsParallelCapable();
        }

        Shared() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (ProgramSource.isShared(name)) {
                return ProgramFiles.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }
}
