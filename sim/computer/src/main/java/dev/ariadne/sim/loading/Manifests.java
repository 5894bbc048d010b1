package dev.ariadne.sim.loading;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.ariadne.sim.file.MachinePaths;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Reads the {@code Class-Path} attribute of jars. */
final class Manifests {
    private Manifests() {}

    /** Returns the given entries, followed by those that their manifests name directly or indirectly. The files need not exist. */
    static List<Path> withReferences(List<Path> entries) {
        List<Path> all = new ArrayList<>(entries);
        for (int i = 0; i < all.size(); i++) {
            for (Path named : references(all.get(i))) {
                if (!all.contains(named)) {
                    all.add(named);
                }
            }
        }
        return all;
    }

    /** Returns the class path in the manifest of one jar. */
    static List<Path> references(Path jar) {
        String names;
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            names = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        } catch (IOException e) {
            return List.of(); // a file that is not a jar references no other entries
        }
        List<Path> paths = new ArrayList<>();
        for (String name :
                Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().split(names == null ? "" : names)) {
            try {
                URL url = new URL(jar.toUri().toURL(), name);
                if (url.getProtocol().equals("file")) {
                    paths.add(pathOf(url).normalize());
                }
            } catch (IOException | IllegalArgumentException e) {
                // A malformed entry names no file.
            }
        }
        return paths;
    }

    static Path pathOf(URL file) {
        return pathOf(file.getPath()).toAbsolutePath();
    }

    /** Converts the path of a file URL, in which a drive of Windows follows a slash. */
    static Path pathOf(String encoded) {
        return MachinePaths.onHost(decode(encoded));
    }

    /** Decodes a part of a URL's path, in which a plus sign stands for itself. */
    static String decode(String encoded) {
        return URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
