package dev.ariadne.sim.loading;

import dev.ariadne.sim.loading.ClassSource.ClassFile;
import dev.ariadne.sim.loading.SearchPath.Root;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads class files from the real files of a {@link SearchPath}. The jars stay open until this object is garbage-collected. */
final class SearchPathFiles {
    /** A directory, or the entries of a jar that have a prefix. */
    private record Place(Path directory, @Nullable JarFile jar, String prefix, CodeLocation location) {
        byte @Nullable [] read(String name) throws IOException {
            if (jar == null) {
                Path file = directory.resolve(name);
                return Files.isRegularFile(file) ? Files.readAllBytes(file) : null;
            }
            JarEntry entry = jar.getJarEntry(prefix + name);
            try (InputStream in = entry == null ? null : jar.getInputStream(entry)) {
                return in == null ? null : in.readAllBytes();
            }
        }
    }

    private final List<Place> places = new ArrayList<>();

    SearchPathFiles(SearchPath path) {
        Map<Path, JarFile> opened = new HashMap<>();
        for (Root root : path.roots()) {
            try {
                places.add(open(root, opened));
            } catch (IOException e) {
                // The JDK also skips a jar that it cannot open.
            }
        }
    }

    private static Place open(Root root, Map<Path, JarFile> opened) throws IOException {
        if (root.isDirectory()) {
            return new Place(root.file(), null, "", new CodeLocation(root.url(), new Manifest(), true));
        }
        JarFile jar = opened.get(root.file());
        if (jar == null) {
            jar = openJar(root.file(), ZipFile.OPEN_READ);
            opened.put(root.file(), jar);
        }
        JarEntry nested = root.entry().isEmpty() ? null : jar.getJarEntry(root.entry());
        String prefix = "";
        if (nested != null && !nested.isDirectory()) {
            jar = openNested(jar, nested);
        } else if (!root.entry().isEmpty()) {
            prefix = root.entry() + "/";
        }
        Manifest manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
        return new Place(root.file(), jar, prefix, new CodeLocation(root.url(), manifest, !prefix.isEmpty()));
    }

    /** Opens a copy, which has no name in the file system once it is open. */
    private static JarFile openNested(JarFile outer, JarEntry entry) throws IOException {
        Path copy = null;
        try (InputStream in = outer.getInputStream(entry)) {
            copy = Files.createTempFile("ariadne-nested", ".jar");
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot copy " + entry + " from " + outer.getName() + " to " + copy, e);
        }
        return openJar(copy, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
    }

    private static JarFile openJar(Path file, int mode) throws IOException {
        return new JarFile(file.toFile(), false, mode, Runtime.version());
    }

    /** Returns the first file of a class, by its internal name. */
    Optional<ClassFile> read(String type) {
        String name = type + ".class";
        try {
            for (Place place : places) {
                byte[] bytes = place.read(name);
                if (bytes != null) {
                    return Optional.of(new ClassFile(bytes, place.location));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
