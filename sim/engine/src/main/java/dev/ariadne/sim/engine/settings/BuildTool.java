package dev.ariadne.sim.engine.settings;

import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tool that runs the tests, and its syntax for running one test with options. */
public enum BuildTool {
    MAVEN,
    GRADLE,
    IDE;

    private static final String POM = "pom.xml";
    private static final Pattern MODULE = Pattern.compile("<(?:module|subproject)>\\s*([^<]*?)\\s*</");

    /** Caches the commit, because Git scans the whole checkout and every batch and replay line needs the result. It is empty outside a checkout. */
    private static volatile @Nullable String knownCommit;

    /** Guesses which tool started this JVM. */
    public static BuildTool current() {
        if (System.getProperty("org.gradle.test.worker") != null) {
            return GRADLE;
        }
        boolean isSurefire = System.getProperty("surefire.real.class.path") != null
                || System.getProperty("surefire.test.class.path") != null
                || System.getProperty("basedir") != null;
        boolean isIdea = System.getProperty("idea.test.cyclic.buffer.size") != null;
        return isSurefire || (!isIdea && Files.exists(module().resolve(POM))) ? MAVEN : IDE;
    }

    /**
     * Returns the command that runs one test.
     *
     * @param type the name of the class with its package
     * @param shortType the name of the class without its package
     * @param method empty for all tests of the class
     * @param options values by the names of their system properties
     */
    String line(String type, String shortType, String method, Map<String, String> options) {
        String properties = properties(options);
        StringBuilder variables = new StringBuilder();
        options.forEach((name, value) -> variables.append(SimOption.variableOf(name) + "=" + quoted(value) + " "));
        return switch (this) {
            case MAVEN ->
                MavenCommand.forTest(withSlashes(top().relativize(module())), member(shortType, "#", method))
                        + properties;
            case GRADLE -> variables + gradle() + " --tests " + quoted(member(type, ".", method));
            case IDE ->
                "run " + member(shortType, ".", method)
                        + (options.isEmpty() ? "" : " with the VM options" + properties);
        };
    }

    static String member(String type, String separator, String method) {
        return method.isEmpty() ? type : type + separator + method;
    }

    /** Returns the options as {@code -D} arguments, each after a space. */
    String properties(Map<String, String> options) {
        return options.entrySet().stream()
                .map(option -> "-D" + option.getKey() + "=" + option.getValue())
                .map(argument -> " " + (this == IDE ? argument : quoted(argument)))
                .collect(Collectors.joining());
    }

    /** Quotes a word for the shell if necessary. */
    public static String quoted(String word) {
        return word.matches("[\\w.,=#/:@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static String gradle() {
        Optional<Path> top = gradleRoot();
        String project = top.map(root -> withSlashes(root.relativize(module())).replace('/', ':'))
                .orElse("");
        String command = top.isPresent() && Files.exists(top.get().resolve("gradlew")) ? "./gradlew " : "gradle ";
        return command + SimOption.GOAL.value().orElse(project.isEmpty() ? "test" : ":" + project + ":test");
    }

    /** Returns the nearest folder with Gradle's settings that contains the module. */
    public static Optional<Path> gradleRoot() {
        return Stream.iterate(module(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("settings.gradle"))
                        || Files.exists(folder.resolve("settings.gradle.kts")))
                .findFirst();
    }

    public static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /** Returns the folder of the module under test. */
    public static Path module() {
        return Path.of(System.getProperty("basedir", "")).toAbsolutePath().normalize();
    }

    /** Returns the folder of the outermost project that contains the module. */
    public static Path top() {
        return SimOption.TOP.value().map(Path::of).orElseGet(() -> outermostPom(module()));
    }

    /** Returns the folder of the outermost POM whose modules include the given folder, directly or through other modules. */
    public static Path outermostPom(Path module) {
        Path top = module;
        for (Path folder = module.getParent(); folder != null; folder = folder.getParent()) {
            top = modulesOf(folder).contains(top) ? folder : top;
        }
        return top;
    }

    private static List<Path> modulesOf(Path folder) {
        try {
            return MODULE.matcher(Files.readString(folder.resolve(POM), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(match -> folder.resolve(match.group(1)).normalize())
                    .map(path -> Files.isRegularFile(path) ? path.resolve("..").normalize() : path)
                    .toList();
        } catch (IOException | InvalidPathException e) {
            return List.of();
        }
    }

    /** Returns the commit under test, marked as dirty if there are changes, or nothing outside a Git checkout. */
    public static Optional<String> commit() {
        if (knownCommit == null) {
            String found = describeCheckout().orElse("");
            Secrets.keepReadable(found); // a CI job has its commit in a variable
            knownCommit = Thread.currentThread().isInterrupted() ? null : found;
        }
        return Optional.ofNullable(knownCommit).filter(commit -> !commit.isEmpty());
    }

    private static Optional<String> describeCheckout() {
        try {
            Process git = new ProcessBuilder("git", "describe", "--always", "--dirty", "--exclude", "*")
                    .directory(module().toFile())
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader out = git.inputReader(StandardCharsets.UTF_8)) {
                String commit = out.readLine();
                return Optional.ofNullable(git.waitFor() == 0 ? commit : null);
            }
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
