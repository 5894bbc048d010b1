package dev.ariadne.sim.machine;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.agent.install.ModuleAccess;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.file.UsedFiles;
import dev.ariadne.sim.library.TestJars;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.loading.LoaderCache;
import dev.ariadne.sim.loading.ProgramParent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes and files of a {@link JavaProgram}.
 *
 * @param name the name in plans and reports
 * @param files selects the real files that the program may read in addition to its class path
 * @param declaredFiles the files and directories that were passed to {@link JavaProgram#withFiles}
 * @param jar the executable jar, or null if the program is started by the name of its main class
 */
record Installation(
        String name,
        String mainClass,
        ClassLoader loader,
        Predicate<Path> files,
        List<Path> declaredFiles,
        @Nullable Path jar) {
    static final Predicate<Path> NO_FILES = path -> false;

    static Installation ofJar(Path given) {
        checkArgument(
                Files.exists(given),
                "%s does not exist. Build it before the test runs, for example with \"mvn package -DskipTests\".",
                given.toAbsolutePath());
        Path jar = existing(given);
        Manifest manifest;
        try (JarFile file = new JarFile(jar.toFile())) {
            manifest = file.getManifest();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    given + " is not a jar. For a directory of classes, use JavaProgram.classPath.", e);
        }
        Attributes attributes = manifest == null ? new Attributes() : manifest.getMainAttributes();
        String main = attributes.getValue(Attributes.Name.MAIN_CLASS);
        checkArgument(
                main != null && !main.isBlank(),
                "%s has no Main-Class in its manifest. Add one, or name the class with JavaProgram.classPath.",
                given);

        return new Installation(
                String.valueOf(jar.getFileName()),
                main.strip().replace('/', '.'),
                LoaderCache.loader(List.of(jar), ModuleAccess.of(attributes)),
                filesNextTo(jar),
                List.of(),
                jar);
    }

    static Installation ofClassPath(String mainClass, List<Path> entries) {
        checkArgument(!entries.isEmpty(), "The class path of %s is empty. Name a jar or a directory.", mainClass);
        List<Path> real = entries.stream().map(Installation::existing).toList();
        return new Installation(
                mainClass, mainClass, LoaderCache.loader(real, ModuleAccess.NONE), NO_FILES, List.of(), null);
    }

    private static Path existing(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file.toAbsolutePath() + " does not exist. Build it before the test runs.", e);
        }
    }

    /** Launchers read libraries from their jar's directory. A top-level directory such as /tmp belongs to the simulated disk instead. */
    private static @Nullable Path readableFolderOf(Path jar) {
        Path folder = jar.getParent();
        return folder == null || folder.getNameCount() < 2 ? null : folder;
    }

    private static Predicate<Path> filesNextTo(Path jar) {
        Path folder = readableFolderOf(jar);
        if (folder == null) {
            return NO_FILES;
        }
        try (Stream<Path> listing = Files.list(folder)) {
            List<Path> present = listing.toList();
            return path -> path.startsWith(folder)
                    && (path.equals(folder) || present.stream().anyMatch(path::startsWith));
        } catch (IOException e) {
            return NO_FILES;
        }
    }

    UsedFiles newUsedFiles() {
        Path folder = jar == null ? null : readableFolderOf(jar);
        return new UsedFiles(path -> folder != null && path.startsWith(folder));
    }

    Installation withFiles(List<Path> paths) {
        Set<Path> present = new HashSet<>();
        List<Path> declared = new ArrayList<>(declaredFiles);
        for (Path given : paths) {
            Path real = existing(given);
            checkArgument(real.getParent() != null, "%s is the root directory. Name the program's own files.", given);
            try (Stream<Path> walk = Files.walk(real, FileVisitOption.FOLLOW_LINKS)) {
                // The class path has real paths, whereas the program's arguments may lead through a symbolic link.
                Path absolute = given.toAbsolutePath().normalize();
                Collections.addAll(declared, real, absolute);
                walk.forEach(file -> Collections.addAll(present, file, absolute.resolve(real.relativize(file))));
            } catch (IOException | UncheckedIOException e) {
                throw new IllegalArgumentException(
                        "Cannot list the files in " + given + " (" + e + "). Name only readable directories.", e);
            }
        }
        return new Installation(
                name,
                mainClass,
                loader,
                files.or(present::contains),
                declared.stream().distinct().toList(),
                jar);
    }

    /** Returns the loader of a class, or null if the test's own loader delegates to that loader. */
    static @Nullable ClassLoader separateLoader(Class<?> type) {
        ClassLoader own = type.getClassLoader() == null ? null : TestClasses.origin(type.getClassLoader());
        for (ClassLoader each = TestClasses.defaultOrigin(); each != null; each = each.getParent()) {
            if (each == own) {
                return null;
            }
        }
        return own;
    }

    Installation withoutTestClasses() {
        List<Path> entries = ClassPath.visibleEntries(loader).stream()
                .filter(entry -> !TestJars.FOR_TESTS
                                .matcher(MachinePaths.text(entry.toString()))
                                .find()
                        && Files.exists(entry))
                .toList();
        ClassLoader main = LoaderCache.loader(entries, ProgramParent.accessOf(loader));
        checkArgument(
                main.getResource(mainClass.replace('.', '/') + ".class") != null,
                "%s is a test class, so withoutTestClasses() removes it. Move it to the main sources.",
                mainClass);
        return new Installation(name, mainClass, main, files, declaredFiles, jar);
    }
}
