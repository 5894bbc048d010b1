package dev.ariadne.sim.engine.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Detects test classes that have the same name in different packages. They must not share an output folder or a replay command. */
final class ClassNames {
    /** The file names of the classes below each directory of the class path. */
    private static final Map<Path, List<String>> FILES = new ConcurrentHashMap<>();

    private ClassNames() {}

    /** @param name the name of the class without its package */
    static boolean isAmbiguous(Class<?> type, String name) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null
                || source.getLocation() == null
                || !source.getLocation().getProtocol().equals("file")) {
            return false;
        }
        try {
            List<String> files =
                    FILES.computeIfAbsent(Path.of(source.getLocation().toURI()), ClassNames::list);
            return Collections.frequency(files, name + ".class") > 1;
        } catch (URISyntaxException | UncheckedIOException e) {
            return true; // the full name is always correct
        }
    }

    private static List<String> list(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
