package dev.ariadne.sim.engine.report;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.loading.ProgramSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the source from which a class of a run was compiled. A name does not identify that source, because other modules and other versions can
 * have the same class. The search therefore leads from the class file to its module, and from there to a folder such as {@code src/main/java}. It
 * rejects a source that has changed since the compilation.
 */
public final class ProjectSources implements SourceFile.Finder {
    private static final List<String> LANGUAGES = List.of("java", "kotlin", "scala", "groovy", "clojure");
    private static final Set<String> NOT_MODULES = Set.of("src", "target", "build", "node_modules");
    private static final int MODULE_DEPTH_MAX = 3;

    /** The deepest usual class folder of a module is Gradle's {@code build/classes/java/main}. */
    private static final int CLASS_FOLDER_DEPTH_MAX = 4;

    private static final int FOLDERS_MAX = 2_000;
    private static final long FILE_BYTES_MAX = 2 << 20;

    private final RunClasses classes;
    private final Path top;
    private final Supplier<List<Path>> projectClassFolders = Suppliers.memoize(this::findClassFolders);
    private final Map<String, Optional<SourceFile>> found = new LinkedHashMap<>();

    /** @param top the folder of the outermost project that contains the module under test */
    ProjectSources(RunClasses classes, Path top) {
        this.classes = classes;
        this.top = top;
    }

    public static ProjectSources of(RunResult.Ended run) {
        return of(Simulator.of(run.sim()).inventory().programs());
    }

    /** Returns the sources of the current test and of the given programs. */
    public static ProjectSources of(Collection<ProgramSource> programs) {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        Path top = BuildTool.top();
        return new ProjectSources(
                new RunClasses(loader, programs),
                top.equals(BuildTool.module()) ? BuildTool.gradleRoot().orElse(top) : top);
    }

    @Override
    public Optional<SourceFile> find(String className, String fileName) {
        // Both names come from a class file, so they need not be valid or harmless as a path.
        if (!fileName.matches("[\\w$-]+\\.\\w+") || !className.matches("[^./\\\\]+(\\.[^./\\\\]+)*")) {
            return Optional.empty();
        }
        return found.computeIfAbsent(className + "/" + fileName, any -> {
            try {
                return search(className, fileName);
            } catch (IOException | UncheckedIOException | InvalidPathException e) {
                return Optional.empty(); // a report does not need sources
            }
        });
    }

    @Override
    public boolean isAmbiguous(String fileName) {
        return classes.hasInSeveralPackages(fileName.substring(0, fileName.lastIndexOf('.')));
    }

    private Optional<SourceFile> search(String className, String fileName) throws IOException {
        RunClasses.Compiled ran = classes.find(className).orElse(null);
        if (ran == null) {
            return Optional.empty();
        }
        for (Path folder : classFoldersFor(ran.location())) {
            Path classFile = folder.resolve(className.replace('.', '/') + ".class");
            if (Files.isRegularFile(classFile) && Arrays.equals(Files.readAllBytes(classFile), ran.bytes())) {
                List<Path> sources = sourcesOf(folder, className, fileName);
                return sources.size() == 1 ? readIfUnchanged(sources.get(0), classFile, ran.bytes()) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** A jar can come from any version, so its class has a source only if a module has compiled the same bytes. */
    private Iterable<Path> classFoldersFor(Optional<Path> location) {
        if (location.filter(Files::isDirectory).isPresent()) {
            return List.of(location.get());
        }
        return Iterables.concat(
                location.flatMap(ProjectSources::moduleOf).stream()
                        .flatMap(ProjectSources::classFoldersOf)
                        .toList(),
                projectClassFolders.get());
    }

    /** Returns the files in the module of a class folder that could be the source of one of its classes. */
    private static List<Path> sourcesOf(Path classFolder, String className, String fileName) throws IOException {
        Path src = moduleOf(classFolder).map(module -> module.resolve("src")).orElse(null);
        if (src == null) {
            return List.of();
        }
        List<Path> roots = Stream.concat(
                        subfolders(src).flatMap(set -> LANGUAGES.stream().map(set::resolve)), Stream.of(src))
                .toList();
        String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        String path = (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/") + fileName;
        List<Path> files = filesAt(roots, path);
        // Kotlin's conventions omit the directories of the package prefix that all files share.
        while (files.isEmpty() && fileName.endsWith(".kt") && path.contains("/")) {
            path = path.substring(path.indexOf('/') + 1);
            for (Path file : filesAt(roots, path)) {
                if (linesOf(file).contains("package " + packageName)) {
                    files.add(file);
                }
            }
        }
        if (files.size() > 1) { // for example, a test replaces a class of the main code
            String set = sourceSetOf(classFolder);
            files.removeIf(file -> !file.startsWith(src.resolve(set)));
        }
        return files;
    }

    private static List<Path> filesAt(List<Path> roots, String path) {
        return new ArrayList<>(roots.stream()
                .map(root -> root.resolve(path))
                .filter(Files::isRegularFile)
                .toList());
    }

    /** Gradle names a class folder after its folder in {@code src}, and Maven has two fixed names. */
    private static String sourceSetOf(Path classFolder) {
        String name = String.valueOf(classFolder.getFileName());
        return name.equals("classes") ? "main" : name.equals("test-classes") ? "test" : name;
    }

    private Optional<SourceFile> readIfUnchanged(Path source, Path classFile, byte[] compiled) throws IOException {
        if (Files.size(source) > FILE_BYTES_MAX
                || Files.getLastModifiedTime(source).compareTo(Files.getLastModifiedTime(classFile)) > 0) {
            return Optional.empty();
        }
        List<String> lines = linesOf(source);
        // A restored copy keeps its old time. Other languages than Java also number lines that their file does not
        // have.
        if (source.toString().endsWith(".java") && !hasCodeAtEachLine(lines, compiled)) {
            return Optional.empty();
        }
        Path shown = source.startsWith(top) ? top.relativize(source) : source;
        return Optional.of(new SourceFile(BuildTool.withSlashes(shown), lines));
    }

    private static boolean hasCodeAtEachLine(List<String> source, byte[] compiled) {
        return MethodLines.of(compiled).stream()
                .flatMap(method -> method.lines().stream())
                .map(MethodLines.Line::number)
                .allMatch(number -> number < 1
                        || (number <= source.size() && !source.get(number - 1).matches("\\s*(//.*)?")));
    }

    /** Unlike {@link Files#readAllLines}, this method accepts text in another encoding. */
    private static List<String> linesOf(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Returns the nearest folder above a class folder or a jar that has sources. */
    private static Optional<Path> moduleOf(Path location) {
        return Stream.iterate(location.getParent(), Objects::nonNull, Path::getParent)
                .limit(CLASS_FOLDER_DEPTH_MAX)
                .filter(folder -> Files.isDirectory(folder.resolve("src")))
                .findFirst();
    }

    private static Stream<Path> classFoldersOf(Path module) {
        return Stream.concat(
                        Stream.of(module.resolve("target/classes"), module.resolve("target/test-classes")),
                        subfolders(module.resolve("build/classes")).flatMap(ProjectSources::subfolders))
                .filter(Files::isDirectory);
    }

    private List<Path> findClassFolders() {
        List<Path> modules = new ArrayList<>(List.of(top));
        List<Path> level = List.of(top);
        for (int depth = 0; depth < MODULE_DEPTH_MAX; depth++) {
            level = level.stream()
                    .flatMap(ProjectSources::subfolders)
                    .filter(folder -> !NOT_MODULES.contains(folder.getFileName().toString()))
                    .limit(FOLDERS_MAX)
                    .toList();
            modules.addAll(level);
        }
        return modules.stream().flatMap(ProjectSources::classFoldersOf).toList();
    }

    private static Stream<Path> subfolders(Path folder) {
        try {
            return MoreFiles.listFiles(folder).stream()
                    .filter(child -> !child.getFileName().toString().startsWith(".") && Files.isDirectory(child))
                    .sorted();
        } catch (IOException e) {
            return Stream.empty(); // a report does not need sources
        }
    }
}
