package dev.ariadne.sim.suite.advice;

import dev.ariadne.sim.loading.CodeLocation;
import java.net.URL;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Distinguishes a project's main code from its test code. Both are in folders of class files or in the project's own jars. */
public final class ProjectCode {
    /** Matches the output folders of Maven and Gradle for tests and their fixtures. */
    private static final Pattern TEST_FOLDER =
            Pattern.compile(".*/(test-classes|classes/\\w+/\\w*[tT]est\\w*)/|.*-tests\\.jar");

    private enum Owner {
        MAIN,
        TEST,
        LIBRARY
    }

    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final Set<String> testFolders = new HashSet<>();
    private final Map<String, Owner> owners = new HashMap<>();

    /** The folders of the test's superclasses count as test code too, because shared tests are often the main code of a module of their own. */
    public ProjectCode(Class<?> testClass) {
        for (Class<?> type = testClass; type != null; type = type.getSuperclass()) {
            folderOf(type.getName()).ifPresent(testFolders::add);
        }
    }

    private Optional<String> folderOf(String className) {
        String file = className.replace('.', '/') + ".class";
        URL url = className.startsWith("dev.ariadne.sim.") ? null : classes.getResource(file);
        if (url == null || !url.getProtocol().equals("file")) {
            return Optional.ofNullable(url)
                    .map(inJar -> inJar.getPath().replaceFirst("!/.*", ""))
                    .filter(CodeLocation::isProjectJar);
        }
        return Optional.of(url.getPath().replaceFirst("(/[^/]+){" + file.split("/", -1).length + "}$", "/"));
    }

    private Owner ownerOf(StackTraceElement frame) {
        return owners.computeIfAbsent(
                frame.getClassName(),
                name -> folderOf(name)
                        .map(folder -> testFolders.contains(folder)
                                        || TEST_FOLDER.matcher(folder).matches()
                                ? Owner.TEST
                                : Owner.MAIN)
                        .orElse(Owner.LIBRARY));
    }

    boolean isTest(StackTraceElement frame) {
        return ownerOf(frame) == Owner.TEST;
    }

    public boolean isMain(StackTraceElement frame) {
        return ownerOf(frame) == Owner.MAIN;
    }

    /** Returns the frames of the main code above the innermost frame of the test code, the innermost first. */
    public List<StackTraceElement> mainFrames(List<StackTraceElement> stack) {
        return stack.stream()
                .takeWhile(frame -> !isTest(frame))
                .filter(this::isMain)
                .toList();
    }
}
