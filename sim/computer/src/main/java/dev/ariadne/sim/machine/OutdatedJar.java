package dev.ariadne.sim.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Detects a jar that lacks the latest changes of its project. The commands in a report compile the code, but do not package it. */
final class OutdatedJar {
    /** The folders into which Maven and Gradle compile, relative to the jar's folder. */
    private static final List<String> CLASS_FOLDERS = List.of("classes", "../classes/java/main");

    private static final Map<Path, Optional<Path>> CHANGED = new ConcurrentHashMap<>();

    private OutdatedJar() {}

    /** Such a jar is not a finding, because a test of an upgrade runs an old jar on purpose. */
    static Optional<String> describe(Path jar) {
        return CHANGED.computeIfAbsent(jar, OutdatedJar::changedClass)
                .map(
                        file -> "The test runs old code, because " + file.getFileName() + " has changed since " + jar
                                + " was built. To test the change, package the jar again, for example with \"mvn package -DskipTests\".");
    }

    /** Returns a class file that is newer than the jar, and differs from its copy in the jar. */
    static Optional<Path> changedClass(Path jar) {
        Optional<Path> folder = CLASS_FOLDERS.stream()
                .map(jar::resolveSibling)
                .filter(Files::isDirectory)
                .findFirst();
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            FileTime built = Files.getLastModifiedTime(jar);
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.getName().endsWith(".class")) {
                    continue;
                }
                Path file = folder.get().resolve(entry.getName().replace("BOOT-INF/classes/", ""));
                if (Files.isRegularFile(file)
                        && Files.getLastModifiedTime(file).compareTo(built) > 0
                        && !Arrays.equals(
                                Files.readAllBytes(file),
                                zip.getInputStream(entry).readAllBytes())) {
                    return Optional.of(file);
                }
            }
        } catch (IOException | InvalidPathException e) {
            // The program can run without this check.
        }
        return Optional.empty();
    }
}
