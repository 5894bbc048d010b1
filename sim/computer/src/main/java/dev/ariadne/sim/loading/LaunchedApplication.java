package dev.ariadne.sim.loading;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The user's classes in a program whose executable jar has no classes of its own, as in a packaged Quarkus service. The main class of such a program
 * is only a launcher from a library. Its class loader reads the application from the jars in the folder {@code app} next to the executable jar.
 *
 * @param types the internal names of the application's classes, or none for any other program. The names identify the classes, because the launcher
 *     may load transformed copies from another jar.
 */
record LaunchedApplication(Set<String> types) {
    private static final LaunchedApplication NONE = new LaunchedApplication(Set.of());
    private static final String SUFFIX = ".class";

    static LaunchedApplication of(List<Path> classPath) {
        if (classPath.size() != 1) {
            return NONE;
        }
        Path executable = classPath.get(0);
        Path folder = executable.resolveSibling("app");
        if (!Files.isDirectory(folder)
                || !Files.isRegularFile(executable)
                || !typesIn(executable).isEmpty()) {
            return NONE;
        }
        List<Path> ofLauncher = Manifests.withReferences(classPath);
        try (Stream<Path> jars = Files.list(folder)) {
            return new LaunchedApplication(jars.filter(jar -> !ofLauncher.contains(jar.normalize()))
                    .flatMap(jar -> typesIn(jar).stream())
                    .collect(Collectors.toUnmodifiableSet()));
        } catch (IOException unreadable) {
            return NONE;
        }
    }

    private static List<String> typesIn(Path jar) {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            return file.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .toList();
        } catch (IOException notAJar) {
            return List.of();
        }
    }
}
