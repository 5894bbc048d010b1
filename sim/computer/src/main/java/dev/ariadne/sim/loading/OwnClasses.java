package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.bytecode.FileUse;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes a test's own classes, whose static fields may collect results, from the code under test.
 *
 * <p>The test class, its superclasses, and the classes that refer to JUnit or to {@code Sim} are the test's own. So are the classes inside them and in
 * the test's folder or jar, unless they use files, directly or through other classes of the project. Such a class can be a store, and shared state would hide its loss of data.
 */
final class OwnClasses {
    private static final List<String> TEST_APIS = List.of("org/junit/", "net/jqwik/", "dev/ariadne/sim/harness/");

    private final ClassSource classes;
    private final FileUse fileUse;
    private final Set<String> testTypes = new HashSet<>();
    private final Optional<CodeLocation> location;
    private final Map<String, Boolean> known = new HashMap<>();

    OwnClasses(Class<?> test, ClassSource classes) {
        this.classes = classes;
        fileUse = new FileUse(type -> type.startsWith("[") || ProgramSource.isShared(type) || !classes.isUserCode(type)
                ? Optional.empty()
                : classes.file(type).map(ClassFile::bytes));
        for (Class<?> at = test; at != null; at = at.getSuperclass()) {
            testTypes.add(at.getName().replace('.', '/'));
        }
        location = classes.file(test.getName().replace('.', '/')).map(ClassFile::location);
    }

    synchronized boolean contain(Class<?> type) {
        return known.computeIfAbsent(Constants.nameOf(type), this::isOwn);
    }

    /** Returns whether a class is in the test's folder or jar. */
    boolean areNextTo(Class<?> type) {
        return location.isPresent()
                && location.equals(classes.file(Constants.nameOf(type)).map(ClassFile::location));
    }

    boolean isTest(Class<?> type) {
        return !type.isEnum() && isTest(Constants.nameOf(type));
    }

    boolean isInsideTest(Class<?> type) {
        String name = Constants.nameOf(type);
        int nested = name.indexOf('$');
        return nested > 0 && isTest(name.substring(0, nested));
    }

    private boolean isTest(String type) {
        return testTypes.contains(type)
                || classes.file(type)
                        .map(file -> new String(file.bytes(), StandardCharsets.ISO_8859_1))
                        .filter(text -> TEST_APIS.stream().anyMatch(text::contains))
                        .isPresent();
    }

    private boolean isOwn(String type) {
        ClassFile file = classes.file(type).orElse(null);
        if (isTest(type)) {
            return true;
        } else if (file != null && fileUse.isReachedBy(References.methodsCalledBy(file.bytes()))) {
            return false;
        }
        int nested = type.lastIndexOf('$');
        return (nested > 0 && classes.file(type.substring(0, nested)).isPresent())
                ? isOwn(type.substring(0, nested))
                : file != null && location.equals(Optional.of(file.location()));
    }
}
