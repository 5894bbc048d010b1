package dev.ariadne.scenarios.cli;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * An archive for class data sharing, from which the tour's JVM loads the classes of the JDK, JUnit and the simulator without parsing them. The JVM
 * archives only classes from jars, so the archive comes with a jar for each directory on the class path.
 */
final class ClassArchive {
    private static final String HOOKS = "dev/ariadne/sim/hook/";

    /** Runs the command in its arguments. The archive gets its final name only when it is complete. */
    private static final String DUMP = "\"$@\" && mv unfinished.jsa classes.jsa; rm classes.list";

    private final Path folder;
    private final List<Path> libraries;

    /** @param root the folder of all archives, which the caller must delete whenever a library changes */
    ClassArchive(Path root, String classPath) {
        String identity = System.getProperty("java.home") + " " + Runtime.version() + " " + classPath;
        folder = root.toAbsolutePath()
                .resolve(Hashing.farmHashFingerprint64()
                        .hashString(identity, StandardCharsets.UTF_8)
                        .toString());
        libraries = Splitter.on(File.pathSeparator)
                .splitToStream(classPath)
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    boolean isComplete() {
        return Files.exists(folder.resolve("classes.jsa"));
    }

    /** Returns the JVM options that use the archive. The class path must begin with the archived jars, so the project's classes come last. */
    List<String> options(Path projectClasses) {
        return List.of(
                "-XX:SharedArchiveFile=" + folder.resolve("classes.jsa"),
                bootClassPath(),
                "-cp",
                classPath() + File.pathSeparator + projectClasses);
    }

    /**
     * Starts a process that creates the archive and outlives this JVM.
     *
     * @param loaded the output of {@code -XX:DumpLoadedClassList}
     * @throws IOException if the folder is not writable, or another process has already begun to create the archive
     */
    Process create(Path java, Path loaded) throws IOException {
        Files.createDirectories(folder.getParent());
        Files.createDirectory(folder);
        List<Path> directories = libraries.stream().filter(Files::isDirectory).toList();
        for (Path directory : directories) {
            writeJar(jarOf(directory), List.of(directory), "");
        }
        writeJar(folder.resolve("hooks.jar"), directories, HOOKS);
        // A line with a source names a class of a simulated program.
        Files.write(
                folder.resolve("classes.list"),
                Files.readAllLines(loaded).stream()
                        .filter(line -> !line.contains(" source: "))
                        .toList());
        List<String> command = new ArrayList<>(List.of("sh", "-c", DUMP, "sh", java.toString(), "-Xshare:dump"));
        command.addAll(List.of("-XX:SharedClassListFile=classes.list", "-XX:SharedArchiveFile=unfinished.jsa"));
        command.add("--add-modules=java.instrument"); // -javaagent adds this module, and the archive must match
        command.addAll(List.of(bootClassPath(), "-cp", classPath()));
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(folder.resolve("dump.log").toFile()))
                .start();
    }

    /** The agent would otherwise append its hooks to the boot class path, after which the JVM shares only the classes of the JDK. */
    private String bootClassPath() {
        return "-Xbootclasspath/a:" + folder.resolve("hooks.jar");
    }

    private String classPath() {
        return String.join(
                File.pathSeparator,
                libraries.stream()
                        .map(library -> (Files.isDirectory(library) ? jarOf(library) : library).toString())
                        .toList());
    }

    private Path jarOf(Path directory) {
        return folder.resolve(libraries.indexOf(directory) + ".jar");
    }

    /** Writes the files below a subdirectory of each directory to a jar. */
    private static void writeJar(Path jar, List<Path> directories, String subdirectory) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path directory : directories) {
                for (Path file : filesBelow(directory.resolve(subdirectory))) {
                    out.putNextEntry(
                            new ZipEntry(directory.relativize(file).toString().replace(File.separatorChar, '/')));
                    Files.copy(file, out);
                }
            }
        }
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        return Files.isDirectory(directory) ? TourProject.filesBelow(directory) : List.of();
    }
}
