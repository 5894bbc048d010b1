package dev.ariadne.scenarios.cli;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.harness.Sim;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** An editable copy of the project template. The build packages the template as resources. */
record TourProject(Path directory) {
    static final String TEST_CLASS = "notes.NoteServerTest";

    /** Opens the copy in a directory, and creates it first if the directory is missing or empty. */
    static TourProject in(Path directory) throws IOException {
        TourProject project = new TourProject(directory);
        if (!Files.exists(project.test())) {
            Files.createDirectories(directory);
            Arguments.require(
                    MoreFiles.listFiles(directory).isEmpty(),
                    directory + " is not empty, and is not a copy of the template; choose another with --dir");
            project.copyTemplate();
        }
        return project;
    }

    Path server() {
        return directory.resolve("src/main/java/notes/NoteServer.java");
    }

    Path test() {
        return directory.resolve("src/test/java/" + TEST_CLASS.replace('.', '/') + ".java");
    }

    /** Returns this JVM's class path without the class folders that the simulator would treat as the project's own code, such as the store's. */
    static String libraries() throws IOException {
        List<String> libraries = new ArrayList<>();
        for (String entry : Splitter.on(File.pathSeparator).split(System.getProperty("java.class.path"))) {
            Path folder = Path.of(entry);
            if (!Files.isDirectory(folder) || hasSharedClass(folder)) {
                libraries.add(entry);
            }
        }
        return String.join(File.pathSeparator, libraries);
    }

    private static boolean hasSharedClass(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString().replace(File.separatorChar, '/'))
                    .anyMatch(name -> name.endsWith(".class") && SharedClasses.contains(name));
        }
    }

    /** Compiles all sources unless their classes are up to date, and returns the directory of the classes. */
    Path compile() throws IOException {
        Path classes = directory.resolve("target/tour-classes");
        Path stamp = classes.resolve("inputs.txt");
        String libraries = libraries();
        List<Path> sources = filesBelow(directory.resolve("src")).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
        byte[] inputs = inputs(sources, libraries);
        if (!Files.exists(stamp) || !Arrays.equals(Files.readAllBytes(stamp), inputs)) {
            compile(sources, libraries, classes);
            Files.write(stamp, inputs);
        }
        return classes;
    }

    /** Returns everything that the compiled classes depend on. Each build of the simulator changes the time of its class files. */
    private static byte[] inputs(List<Path> sources, String libraries) throws IOException {
        long built = Objects.requireNonNull(Sim.class.getResource("Sim.class"))
                .openConnection()
                .getLastModified();
        ByteArrayOutputStream inputs = new ByteArrayOutputStream();
        inputs.write((Runtime.version() + " " + built + " " + libraries).getBytes(StandardCharsets.UTF_8));
        for (Path source : sources) {
            // A page omits a source that is newer than its class.
            inputs.write(
                    ("\n" + source + " " + Files.getLastModifiedTime(source) + "\n").getBytes(StandardCharsets.UTF_8));
            Files.copy(source, inputs);
        }
        return inputs.toByteArray();
    }

    private void compile(List<Path> sources, String libraries, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new UsageException("tour needs a JDK, but this Java has no compiler; set JAVA_HOME to a JDK");
        }
        if (Files.exists(classes)) {
            MoreFiles.deleteRecursively(classes, RecursiveDeleteOption.ALLOW_INSECURE);
        }
        Files.createDirectories(classes);
        List<String> options = List.of("-g", "-proc:none", "-cp", libraries, "-d", classes.toString());
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(problems, null, StandardCharsets.UTF_8)) {
            compiler.getTask(null, files, problems, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
        for (Diagnostic<? extends JavaFileObject> problem : problems.getDiagnostics()) {
            if (problem.getKind() == Diagnostic.Kind.ERROR) {
                throw new UsageException(describe(problem) + "; fix it, or delete " + directory + " to start again");
            }
        }
    }

    private static String describe(Diagnostic<? extends JavaFileObject> problem) {
        String place =
                problem.getSource() == null ? "" : problem.getSource().getName() + ":" + problem.getLineNumber() + ": ";
        return place + problem.getMessage(Locale.ROOT).replaceAll("\\s+", " ");
    }

    private void copyTemplate() throws IOException {
        URI pom = URI.create(Objects.requireNonNull(TourProject.class.getResource("template/pom.xml"))
                .toExternalForm());
        try (FileSystem jar = pom.getScheme().equals("jar") ? FileSystems.newFileSystem(pom, Map.of()) : null) {
            Path template = (jar == null ? Path.of(pom) : jar.provider().getPath(pom)).resolveSibling("");
            for (Path file : filesBelow(template)) {
                Path copy = directory.resolve(template.relativize(file).toString());
                MoreFiles.createParentDirectories(copy);
                Files.write(copy, Files.readAllBytes(file));
            }
        }
    }

    static List<Path> filesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
