package dev.ariadne.sim.engine.batch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.library.TestLibraries;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the operations that a test class never calls, although it calls other methods of their types. It reads only the class files of the test. */
final class UncalledMethods {
    private static final int TYPES_MAX = 2;
    private static final int METHODS_MAX = 8;

    private static final Pattern NOT_TESTED = Pattern.compile(
            "(\\[|javax?\\.|jdk\\.|com\\.sun\\.|kotlin\\.|dev\\.ariadne\\.(sim|checker)\\.).*|.*(Builder|Config|Configuration|Options|Settings|Logger)");
    private static final Pattern NOT_OPERATIONS =
            Pattern.compile("(get|set|is|has|with|to)[A-Z].*|equals|hashCode|_.*|.*[$-].*");

    private UncalledMethods() {}

    /** Returns a sentence for each of the types of which the test calls the most operations. */
    static List<String> of(Class<?> test) {
        try {
            SetMultimap<Class<?>, String> called = callsOf(test);
            // A test of the project's own classes uses libraries only as tools.
            boolean callsOwnTypes =
                    called.keySet().stream().anyMatch(type -> isInFolder(type) && !type.isNestmateOf(test));
            return called.keySet().stream()
                    .filter(type -> !callsOwnTypes || isInFolder(type))
                    .sorted(Comparator.comparingLong(type -> -operationsOf(type)
                            .filter(called.get(type)::contains)
                            .count()))
                    .flatMap(type -> describe(type, called).stream())
                    .limit(TYPES_MAX)
                    .toList();
        } catch (IOException | ClassNotFoundException | LinkageError e) {
            return List.of(); // a signature may name an optional dependency, and a hint must not fail the test
        }
    }

    private static boolean isInFolder(Class<?> type) {
        URL file = type.getResource(fileOf(type));
        return file != null && file.getProtocol().equals("file");
    }

    private static String fileOf(Class<?> type) {
        return "/" + type.getName().replace('.', '/') + ".class";
    }

    private static SetMultimap<Class<?>, String> callsOf(Class<?> test) throws IOException, ClassNotFoundException {
        SetMultimap<Class<?>, String> called = LinkedHashMultimap.create();
        for (Class<?> member : test.getNestMembers()) {
            try (InputStream file = member.getResourceAsStream(fileOf(member))) {
                for (String method :
                        file == null ? List.<String>of() : References.methodsCalledBy(file.readAllBytes())) {
                    String owner = method.substring(0, method.indexOf('.')).replace('/', '.');
                    if (!NOT_TESTED.matcher(owner).matches()
                            && TestLibraries.FRAMES.stream().noneMatch(owner::startsWith)) {
                        String name = method.substring(method.indexOf('.') + 1, method.indexOf('('));
                        if (!name.equals("<init>")) {
                            called.put(Class.forName(owner, false, test.getClassLoader()), name);
                        }
                    }
                }
            }
        }
        return called;
    }

    private static Stream<String> operationsOf(Class<?> type) {
        List<String> accessors =
                Stream.of(type.getDeclaredFields()).map(Field::getName).toList();
        return Stream.of(type.getMethods())
                .filter(method -> !accessors.contains(method.getName())
                        && !type.isAnonymousClass()
                        && !Modifier.isStatic(method.getModifiers())
                        && method.getDeclaringClass().getClassLoader() != null
                        && !method.isAnnotationPresent(Deprecated.class))
                .map(Method::getName)
                .filter(NOT_OPERATIONS.asMatchPredicate().negate())
                .distinct()
                .sorted();
    }

    private static Optional<String> describe(Class<?> type, SetMultimap<Class<?>, String> called) {
        Collection<String> used = Multimaps.filterKeys(
                        called, other -> other.isAssignableFrom(type) || type.isAssignableFrom(other))
                .values();
        List<String> missing =
                operationsOf(type).filter(name -> !used.contains(name)).toList();
        if (missing.isEmpty() || operationsOf(type).noneMatch(used::contains)) {
            return Optional.empty();
        }
        return Optional.of("The test class never calls " + type.getSimpleName() + "."
                + missing.stream().limit(METHODS_MAX).collect(Collectors.joining(", "))
                + (missing.size() > METHODS_MAX ? ", and " + (missing.size() - METHODS_MAX) + " more" : ""));
    }
}
