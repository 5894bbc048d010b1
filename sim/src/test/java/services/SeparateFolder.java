package services;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Separates a class from the other test classes, because Ariadne distinguishes tests from main code by their folders. */
public final class SeparateFolder {
    private SeparateFolder() {}

    /** Copies a class into a folder, and returns a loader that finds the class there. */
    public static ClassLoader moveTo(Path classes, Class<?> type, ClassLoader original) throws IOException {
        String file = type.getName().replace('.', '/') + ".class";
        Path copy = classes.resolve(file);
        Files.createDirectories(copy.getParent());
        try (InputStream in = Objects.requireNonNull(original.getResourceAsStream(file))) {
            Files.copy(in, copy);
        }
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, original) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                return name.equals(type.getName()) && findLoadedClass(name) == null
                        ? findClass(name)
                        : super.loadClass(name);
            }

            @Override
            public URL getResource(String name) {
                return name.equals(file) ? findResource(name) : super.getResource(name);
            }
        };
    }
}
