package conformance;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the tests of a suite and compiles those that are not yet in the cache. */
final class Catalog {
    /** The classes of OpenJDK's test library that many tests use. They are compiled once. */
    private static final List<String> COMMON =
            List.of("Utils", "Asserts", "RandomFactory", "NetworkConfiguration", "net/IPSupport", "util/FileUtils");

    private final Path tests;
    private final Path library;
    private final Path classes;
    private final List<String> tools;
    private final Map<String, String> leftOut = new TreeMap<>();
    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);

    /** @param tools the class path of {@link Launcher}, JUnit and TestNG */
    Catalog(Path openJdk, Path classes, List<String> tools) {
        this.tests = openJdk.resolve("test/jdk/java");
        this.library = openJdk.resolve("test/lib");
        this.classes = classes;
        this.tools = tools;
    }

    /** Returns the reason for each test that {@link #tests} has left out so far. */
    Map<String, String> leftOut() {
        return leftOut;
    }

    List<TestCase> tests(Suite suite) throws Exception {
        List<Path> sources;
        try (Stream<Path> all = Files.walk(tests)) {
            sources = all.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> Suite.of(id(file)).equals(Optional.of(suite)))
                    .sorted()
                    .toList();
        }
        if (suite == Suite.TCK) {
            return tck(sources);
        }
        List<TestCase> found = new ArrayList<>();
        for (Path file : sources) {
            Optional<TestSource> source = TestSource.read(file);
            if (source.isPresent()) {
                Optional<String> exclusion = source.get().exclusion();
                Optional<TestCase> test = exclusion.isPresent() ? Optional.empty() : test(source.get());
                test.ifPresentOrElse(
                        found::add, () -> leftOut.put(id(file), exclusion.orElse("does not compile without jtreg")));
            }
        }
        return found;
    }

    private Optional<TestCase> test(TestSource source) throws IOException {
        Path directory = source.file().getParent();
        Path output = classes.resolve(id(source.file()));
        Map<String, String> properties = new TreeMap<>(Map.of(
                "test.src", directory.toString(),
                "test.classes", output.toString(),
                "test.jdk", System.getProperty("java.home")));
        List<String> action = source.action();
        int main = 1;
        for (; action.get(main).startsWith("-"); main++) { // Options other than properties are dropped on both sides.
            if (action.get(main).startsWith("-D")) {
                String[] property = action.get(main).substring(2).split("=", 2);
                properties.put(property[0], property.length == 2 ? property[1] : "");
            }
        }
        List<Path> sourcePath = new ArrayList<>(List.of(directory, library));
        source.words("library").stream()
                .filter(name -> !name.startsWith("/"))
                .forEach(name -> sourcePath.add(directory.resolve(name).normalize()));
        Set<Path> sources = new LinkedHashSet<>(List.of(source.file()));
        Stream.concat(source.words("build").stream(), Stream.of(action.get(main)))
                .map(name -> directory.resolve(name + ".java"))
                .filter(Files::exists)
                .forEach(sources::add);
        List<String> classPath = new ArrayList<>(List.of(commonClasses().toString()));
        classPath.addAll(tools);
        if (!compile(List.copyOf(sources), sourcePath, classPath, source.usesPreviewFeatures(), output)) {
            return Optional.empty();
        }
        // A machine can read the files on its class path, so the test finds its data in test.src.
        classPath.addAll(0, List.of(output.toString(), directory.toString()));
        return Optional.of(new TestCase(
                id(source.file()),
                source.kind(),
                action.get(main),
                List.copyOf(action.subList(main + 1, action.size())),
                properties,
                classPath));
    }

    private Path commonClasses() throws IOException {
        Path output = classes.resolve("library");
        List<Path> sources = COMMON.stream()
                .map(name -> library.resolve("jdk/test/lib/" + name + ".java"))
                .toList();
        mustCompile(sources, List.of(library), output);
        return output;
    }

    /** Returns one test for each method of the JSR 166 TCK. */
    private List<TestCase> tck(List<Path> sources) throws Exception {
        Path output = classes.resolve("tck");
        mustCompile(sources, List.of(), output);
        List<String> classPath = new ArrayList<>(List.of(output.toString()));
        classPath.addAll(tools);
        List<TestCase> found = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {output.toUri().toURL()}, Catalog.class.getClassLoader())) {
            for (Path file : sources) {
                String name = file.getFileName().toString().replace(".java", "");
                Class<?> type = loader.loadClass(name);
                boolean hasSuite = Stream.of(type.getDeclaredMethods())
                        .anyMatch(
                                method -> method.getName().equals("suite") && Modifier.isStatic(method.getModifiers()));
                if (hasSuite && !name.equals("JSR166TestCase")) {
                    for (String method : Launcher.methods(type).keySet()) {
                        found.add(new TestCase(
                                id(file) + "#" + method, "tck", name, List.of(method), Map.of(), classPath));
                    }
                }
            }
        }
        // Loading the TCK starts a watchdog, which would report this JVM as stuck because it runs no test.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("WedgedTestDetector"))
                .forEach(Thread::interrupt);
        return found;
    }

    private void mustCompile(List<Path> sources, List<Path> sourcePath, Path output) throws IOException {
        if (!compile(sources, sourcePath, tools, false, output)) {
            throw new IOException("Compilation failed; see " + output.resolve("javac.log"));
        }
    }

    private boolean compile(
            List<Path> sources, List<Path> sourcePath, List<String> classPath, boolean usesPreview, Path output)
            throws IOException {
        Path log = output.resolve("javac.log");
        if (!Files.exists(log)) {
            Files.createDirectories(output);
            List<String> options = new ArrayList<>(List.of(
                    "-nowarn",
                    "-proc:none",
                    "--add-exports=java.base/jdk.internal.util=ALL-UNNAMED", // for a constant that the TCK uses
                    "-d",
                    output.toString(),
                    "-cp",
                    String.join(File.pathSeparator, classPath),
                    "-sourcepath",
                    sourcePath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
            if (usesPreview) {
                options.addAll(List.of(
                        "--enable-preview", "--source", "" + Runtime.version().feature()));
            }
            StringWriter messages = new StringWriter();
            boolean compiled = compiler.getTask(
                            messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            Files.writeString(log, compiled ? "" : "failed\n" + messages);
        }
        return Files.size(log) == 0;
    }

    private String id(Path file) {
        return tests.relativize(file).toString().replace(".java", "");
    }
}
