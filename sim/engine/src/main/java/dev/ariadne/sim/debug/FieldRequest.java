package dev.ariadne.sim.debug;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.agent.probe.DeclaredFields;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A field, or one entry of the map in a field, whose writes are requested.
 *
 * @param type the name of the declaring class, or its last parts
 * @param key the text of the entry's key, or null for the whole field
 */
public record FieldRequest(
        String type, String field, @Nullable String key) {
    private static final Pattern SYNTAX =
            Pattern.compile("([\\p{javaJavaIdentifierPart}.]+)[.#](\\p{javaJavaIdentifierPart}+)(?:\\[(\"?)(.+)\\3])?");
    private static final int CANDIDATES_MAX = 12;

    /** @throws IllegalArgumentException with the expected syntax */
    public static FieldRequest parse(String text) {
        Matcher parts = SYNTAX.matcher(text.strip());
        checkArgument(
                parts.matches(),
                "expected one field, such as com.acme.Pool.active, or one map entry, such as Cache.entries[key-17].");
        return new FieldRequest(parts.group(1), parts.group(2), parts.group(4));
    }

    boolean namesClass(String className) {
        return ("." + className).replace('$', '.').endsWith("." + type.replace('$', '.'));
    }

    /**
     * Must be called after a {@link WriteLog} has observed a run.
     *
     * @throws IllegalArgumentException with the candidates, unless exactly one class of the run matches
     */
    public void checkExists() {
        Map<String, List<String>> loaded = DeclaredFields.byClass();
        List<String> named = loaded.keySet().stream().filter(this::namesClass).toList();
        List<String> declaring = loaded.entrySet().stream()
                .filter(entry -> entry.getValue().contains(field))
                .map(Map.Entry::getKey)
                .toList();
        List<String> found = named.stream().filter(declaring::contains).toList();
        String others = declaring.isEmpty()
                ? " No class of the run's programs declares a field " + field + "."
                : " These classes declare a field " + field + ": " + list(declaring) + ".";
        checkArgument(!named.isEmpty(), "the run's programs loaded no class %s.%s", type, others);
        List<String> fields = loaded.getOrDefault(named.get(0), List.of());
        checkArgument(
                !found.isEmpty(),
                "%s declares %s.%s",
                named.get(0),
                fields.isEmpty() ? "no fields" : "no field " + field + ", but " + list(fields),
                declaring.isEmpty() ? "" : others);
        checkArgument(found.size() == 1, "the name is ambiguous. Choose one of %s.", list(found));
    }

    private static String list(List<String> names) {
        return names.size() <= CANDIDATES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, CANDIDATES_MAX)) + " and " + (names.size() - CANDIDATES_MAX)
                        + " more";
    }

    @Override
    public String toString() {
        return type + "." + field + (key == null ? "" : "[" + key + "]");
    }
}
