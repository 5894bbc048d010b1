package dev.ariadne.sim.engine.report;

import com.google.common.base.Suppliers;
import com.google.common.io.MoreFiles;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.engine.settings.BuildTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds source files in the usual folders of a Maven or Gradle project, such as {@code src/main/java}. The module under test comes first. */
public final class ProjectSources implements SourceFile.Finder {
    private static final List<String> LANGUAGES = List.of("java", "kotlin", "scala", "groovy", "clojure");
    private static final Set<String> NOT_MODULES = Set.of("src", "target", "build", "node_modules");
    private static final int MODULE_DEPTH_MAX = 3;
    private static final int FOLDERS_MAX = 2_000;
    private static final long FILE_BYTES_MAX = 2 << 20;

    private final Path module;
    private final Path top;
    private final Supplier<List<Path>> roots = Suppliers.memoize(this::findRoots);

    /** @param top the folder of the outermost project that contains the module */
    ProjectSources(Path module, Path top) {
        this.module = module;
        this.top = top;
    }

    public static ProjectSources ofCurrentModule() {
        Path module = BuildTool.module();
        Path top = BuildTool.top();
        return new ProjectSources(
                module, top.equals(module) ? BuildTool.gradleRoot().orElse(top) : top);
    }

    @Override
    public Optional<SourceFile> find(String packageName, String fileName) {
        // Both names come from a class file, so they need not be valid or harmless as a path.
        if (!fileName.matches("[\\w$-]+\\.\\w+") || !packageName.matches("([^./\\\\]+(\\.[^./\\\\]+)*)?")) {
            return Optional.empty();
        }
        String path = (packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/") + fileName;
        Optional<SourceFile> found = first(path, packageName, false);
        // Kotlin's conventions omit the directories of the package prefix that all files share.
        while (found.isEmpty() && fileName.endsWith(".kt") && path.contains("/")) {
            path = path.substring(path.indexOf('/') + 1);
            found = first(path, packageName, true);
        }
        return found;
    }

    private Optional<SourceFile> first(String path, String packageName, boolean checksPackage) {
        return roots.get().stream()
                .flatMap(root -> read(root, path).stream())
                .filter(file -> !checksPackage || file.lines().contains("package " + packageName))
                .findFirst();
    }

    private Optional<SourceFile> read(Path root, String path) {
        try {
            Path file = root.resolve(path);
            if (!Files.isRegularFile(file) || Files.size(file) > FILE_BYTES_MAX) {
                return Optional.empty();
            }
            // Unlike readAllLines, this constructor accepts text in another encoding.
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return Optional.of(new SourceFile(
                    BuildTool.withSlashes(top.relativize(file)), text.lines().toList()));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    private List<Path> findRoots() {
        Set<Path> modules = new LinkedHashSet<>(List.of(module, top));
        List<Path> level = List.of(top);
        for (int depth = 0; depth < MODULE_DEPTH_MAX; depth++) {
            level = level.stream()
                    .flatMap(ProjectSources::subfolders)
                    .filter(folder -> !NOT_MODULES.contains(folder.getFileName().toString()))
                    .limit(FOLDERS_MAX)
                    .toList();
            modules.addAll(level);
        }
        List<Path> found = new ArrayList<>();
        for (Path folder : modules) {
            subfolders(folder.resolve("src")).forEach(set -> LANGUAGES.forEach(name -> found.add(set.resolve(name))));
            found.add(folder.resolve("src"));
        }
        found.removeIf(root -> !Files.isDirectory(root));
        return found;
    }

    private static Stream<Path> subfolders(Path folder) {
        try {
            return MoreFiles.listFiles(folder).stream()
                    .filter(child -> !child.getFileName().toString().startsWith(".") && Files.isDirectory(child))
                    .sorted();
        } catch (IOException e) {
            return Stream.empty(); // the page does not need sources
        }
    }
}
