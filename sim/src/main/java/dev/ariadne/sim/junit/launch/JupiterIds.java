package dev.ariadne.sim.junit.launch;

import dev.ariadne.sim.engine.settings.ReplayLine;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.engine.UniqueId;

/** Reads the unique IDs that Jupiter gives its tests. */
public final class JupiterIds {
    public static final String ENGINE = "junit-jupiter";
    private static final Pattern CLASS_INVOCATION = Pattern.compile("/\\[class-template-invocation:#\\d+]");

    private JupiterIds() {}

    /** Returns the innermost engine, because a suite engine runs its tests through other engines. */
    public static String engineOf(UniqueId id) {
        String engine = "";
        for (UniqueId.Segment segment : id.getSegments()) {
            engine = segment.getType().equals("engine") ? segment.getValue() : engine;
        }
        return engine;
    }

    /** Returns whether an ID belongs to a class template, such as a {@code @ParameterizedClass}. */
    public static boolean isClassTemplate(UniqueId id) {
        return isClassTemplate(id.getLastSegment());
    }

    /** Returns whether an ID belongs to a class template, or to a node below one. */
    public static boolean isInClassTemplate(UniqueId id) {
        return id.getSegments().stream().anyMatch(JupiterIds::isClassTemplate);
    }

    private static boolean isClassTemplate(UniqueId.Segment segment) {
        return segment.getType().endsWith("class-template");
    }

    /** Returns the ID that selects a node in all invocations of its class templates. */
    public static String withoutClassInvocations(String id) {
        return CLASS_INVOCATION.matcher(id).replaceAll("");
    }

    /** Returns the name of a test's class for folders. An inherited {@code @Nested} class is named after the subclass that encloses it. */
    public static String className(UniqueId id, Class<?> type) {
        return outermostHeir(id, type)
                .map(outermost -> ReplayLine.nameOf(outermost)
                        + path(id).stream().skip(1).map(name -> "$" + name).collect(Collectors.joining()))
                .orElseGet(() -> ReplayLine.nameOf(type));
    }

    /** Returns the command that runs a test. Build tools can select an inherited {@code @Nested} test only with all other tests of its subclass. */
    public static ReplayLine replayLine(UniqueId id, Class<?> type, String method) {
        return outermostHeir(id, type).map(ReplayLine::ofClass).orElseGet(() -> ReplayLine.ofTest(type, method));
    }

    /** Returns the outermost class of a test, if that class or one of its nested classes has inherited the test's class. */
    private static Optional<Class<?>> outermostHeir(UniqueId id, Class<?> type) {
        List<String> path = path(id);
        if (path.size() < 2 || String.join("$", path).equals(type.getName())) {
            return Optional.empty();
        }
        try {
            return Optional.of(Class.forName(path.get(0), false, type.getClassLoader()));
        } catch (ClassNotFoundException e) {
            return Optional.empty(); // a parent loader has loaded the superclass
        }
    }

    /** Returns the name of the outermost class, and the simple names of the nested classes. Some versions of JUnit qualify an inherited class. */
    private static List<String> path(UniqueId id) {
        return id.getSegments().stream()
                .filter(segment ->
                        engineOf(id).equals(ENGINE) && segment.getType().matches("(fq-)?(nested-)?class(-template)?"))
                .map(segment -> segment.getType().startsWith("fq-")
                        ? segment.getValue().replaceFirst(".*\\$", "")
                        : segment.getValue())
                .toList();
    }
}
