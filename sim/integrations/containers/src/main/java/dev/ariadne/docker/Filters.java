package dev.ariadne.docker;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** The parameter {@code filters} of a request for a list. */
final class Filters {
    private final Map<String, @Nullable Object> filters;

    Filters(Query query) {
        filters = Documents.parse(query.get("filters").orElse(""));
    }

    /** Returns the values of a filter, which a client sends as a list or as the keys of a map. */
    List<String> values(String name) {
        Object values = filters.get(name);
        return values instanceof Map ? List.copyOf(Documents.map(values).keySet()) : Documents.strings(values);
    }

    /**
     * Returns the items that match every label, and one value of every other filter. A filter without a test ends the run.
     *
     * @param tests for each filter, whether an item matches a value
     */
    <T> List<T> select(Collection<T> items, Map<String, BiPredicate<T, String>> tests) {
        List<T> selected = List.copyOf(items);
        for (String name : filters.keySet()) {
            BiPredicate<T, String> test = tests.get(name);
            List<String> values = values(name);
            if (test == null) {
                throw Daemon.unsupported("the filter '" + name + "' of a list");
            }
            selected = selected.stream()
                    .filter(item -> (name.equals("label") || values.isEmpty())
                            ? values.stream().allMatch(value -> test.test(item, value))
                            : values.stream().anyMatch(value -> test.test(item, value)))
                    .toList();
        }
        return selected;
    }

    /** @param filter {@code key} or {@code key=value} */
    static boolean hasLabel(Map<String, String> labels, String filter) {
        String[] parts = filter.split("=", 2);
        return parts.length == 1 ? labels.containsKey(filter) : parts[1].equals(labels.get(parts[0]));
    }

    /** Docker treats the filters of names and IDs as regular expressions that may match any part. */
    static boolean contains(String text, String filter) {
        try {
            return Pattern.compile(filter).matcher(text).find();
        } catch (PatternSyntaxException e) {
            return text.equals(filter);
        }
    }
}
