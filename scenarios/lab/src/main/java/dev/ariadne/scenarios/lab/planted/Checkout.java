package dev.ariadne.scenarios.lab.planted;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.run.Launcher;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * The source tree from which this program was built, and patched copies of it. This class writes only to the folder
 * that holds the copies. A build may delete that folder.
 *
 * @param root the folder that contains the modules
 */
public record Checkout(Path root) {

    private static final String CLASSES = "classes";
    /** Returns the checkout from which this class was compiled. */
    public static Checkout ofThisProgram() {
        return new Checkout(Launcher.checkout()
                .orElseThrow(() -> new UsageException(
                        "planted bugs need the sources, and this program is not within a checkout")));
    }

    /** Returns the folder of the patches. */
    public Path bugs() {
        return root.resolve("scenarios/bugs");
    }

    /** Returns the folder that holds the results of the planted bugs. A build may delete it. */
    Path results() {
        return root.resolve("scenarios/target/bugs-results");
    }

    /** Returns the abbreviated current commit, with a mark if there are uncommitted changes. */
    String commit() throws IOException {
        String failure = "results are saved by commit, but git cannot identify the current commit";
        return git(failure, "describe", "--always", "--dirty", "--exclude", "*");
    }

    /** @throws UsageException if the patch does not apply to the current sources */
    void check(PlantedBug bug) throws IOException {
        apply(bug, "--check");
    }

    /**
     * Compiles a patched copy of the modules that a bug changes.
     *
     * @return the class folders to prepend to the class path
     * @throws UsageException if the patch does not apply, or the result does not compile
     */
    List<Path> plant(PlantedBug bug) throws IOException {
        List<Path> sources = bug.modules().stream()
                .map(module -> Path.of(module, "src/main/java"))
                .toList();
        Path copy = patchedCopy(bug, sources);
        List<Path> classes = new ArrayList<>();
        for (String module : bug.modules()) {
            String error = compile(copy.resolve(module), classes);
            Arguments.require(error == null, bug.patch() + " does not compile: " + error);
            classes.add(copy.resolve(module).resolve(CLASSES));
        }
        return classes;
    }

    /**
     * Compiles patched copies of only the files that a bug changes.
     *
     * @return the class folder, or nothing if the patch adds a file or does not compile in this way
     * @throws UsageException if the patch does not apply
     */
    Optional<Path> plantChangedFiles(PlantedBug bug) throws IOException {
        List<Path> files = bug.changedFiles();
        if (!files.stream().allMatch(file -> Files.exists(root.resolve(file)))) {
            return Optional.empty();
        }
        Path copy = patchedCopy(bug, files);
        return compile(copy, List.of()) == null ? Optional.of(copy.resolve(CLASSES)) : Optional.empty();
    }

    /** Returns the folder that holds the patched copies. */
    Path copies() {
        return root.resolve("scenarios/target/bugs");
    }

    /** @param sources the files and folders to copy, relative to the root */
    private Path patchedCopy(PlantedBug bug, List<Path> sources) throws IOException {
        Path copy = copies().resolve(bug.name());
        if (Files.exists(copy)) {
            MoreFiles.deleteRecursively(copy, RecursiveDeleteOption.ALLOW_INSECURE);
        }
        for (Path source : sources) {
            copy(source, copy);
        }
        apply(bug, "--directory=" + root.relativize(copy));
        return copy;
    }

    private void copy(Path sources, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve(sources))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(root.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    private void apply(PlantedBug bug, String option) throws IOException {
        git(
                bug.patch() + " does not apply",
                "apply",
                "--whitespace=nowarn",
                option,
                bug.patch().toString());
    }

    /** Runs git and returns its output. If git fails, throws a usage error that begins with {@code failure}. */
    private String git(String failure, String... arguments) throws IOException {
        Process git = new ProcessBuilder(Lists.asList("git", arguments))
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (exitOf(git) != 0) {
            throw new UsageException(failure + ": " + said.lines().findFirst().orElse("git gave no reason"));
        }
        return said;
    }

    static int exitOf(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Compiles all sources in a folder into its subfolder for classes. Returns the first line of the errors, or null. */
    private static @Nullable String compile(Path folder, List<Path> before) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new UsageException("planting bugs needs a JDK, and this Java has no compiler");
        }
        Path classes = Files.createDirectories(folder.resolve(CLASSES));
        List<String> options = List.of(
                "--release",
                "17",
                "-proc:none",
                "-nowarn",
                "-implicit:none",
                "-cp",
                classPath(before),
                "-d",
                classes.toString());
        StringWriter said = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> files = Files.walk(folder)) {
            List<Path> sources =
                    files.filter(file -> file.toString().endsWith(".java")).toList();
            boolean compiles = compiler.getTask(
                            said, manager, null, options, null, manager.getJavaFileObjectsFromPaths(sources))
                    .call();
            return compiles ? null : said.toString().lines().findFirst().orElse("");
        }
    }

    /** Returns the given folders, followed by this program's class path. */
    static String classPath(List<Path> front) {
        StringBuilder path = new StringBuilder();
        front.forEach(folder -> path.append(folder).append(File.pathSeparator));
        return path + System.getProperty("java.class.path");
    }
}
