package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.rewrite.InterfaceState;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes a test's own classes, whose static fields may collect results, from the code under test.
 *
 * <p>The test class, its superclasses, and the classes that refer to JUnit or to {@code Sim} are the test's own. So are the classes inside them and in
 * the test's folder or jar, unless they use files. Such a class can be a store, and shared state would hide its loss of data.
 */
final class OwnClasses {
    private static final List<String> TEST_APIS = List.of("org/junit/", "net/jqwik/", "dev/ariadne/sim/harness/");
    private static final List<String> FILE_APIS = List.of("java/io/File", "java/io/RandomAccessFile", "java/nio/file/");

    private final ClassSource classes;
    private final Set<String> testTypes = new HashSet<>();
    private final Optional<CodeLocation> location;
    private final Map<String, Boolean> known = new HashMap<>();

    OwnClasses(Class<?> test, ClassSource classes) {
        this.classes = classes;
        for (Class<?> at = test; at != null; at = at.getSuperclass()) {
            testTypes.add(at.getName().replace('.', '/'));
        }
        location = classes.file(test.getName().replace('.', '/')).map(ClassFile::location);
    }

    synchronized boolean contain(Class<?> type) {
        String name = type.getName().replace('.', '/');
        return known.computeIfAbsent(Objects.requireNonNullElse(InterfaceState.interfaceOf(name), name), this::isOwn);
    }

    private boolean isOwn(String type) {
        ClassFile file = classes.file(type).orElse(null);
        String text = file == null ? "" : new String(file.bytes(), StandardCharsets.ISO_8859_1);
        if (testTypes.contains(type) || TEST_APIS.stream().anyMatch(text::contains)) {
            return true;
        } else if (FILE_APIS.stream().anyMatch(text::contains)) {
            return false;
        }
        int nested = type.lastIndexOf('$');
        return (nested > 0 && classes.file(type.substring(0, nested)).isPresent())
                ? isOwn(type.substring(0, nested))
                : file != null && location.equals(Optional.of(file.location()));
    }
}
