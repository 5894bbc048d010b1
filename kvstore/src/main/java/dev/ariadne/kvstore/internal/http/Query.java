package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The query parameters of a request. Unknown and repeated parameters are rejected. */
final class Query {
    /** The values, still percent-encoded. A parameter without a value maps to the empty string. */
    private final Map<String, String> values;

    /**
     * Parses {@code ?name=value&name}.
     *
     * @param query the query string including its question mark, or an empty string
     * @param names the permitted parameters
     * @throws IllegalArgumentException if a parameter is unknown or repeated
     */
    Query(String query, String... names) {
        values = isEmpty(query) ? Collections.emptyMap() : parse(query, Arrays.asList(names));
    }

    private static Map<String, String> parse(String query, List<String> known) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : query.substring(1).split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            checkArgument(
                    known.contains(name),
                    "unknown parameter '%s'; this route accepts %s",
                    name,
                    String.join(", ", known));
            String before = values.put(name, equals < 0 ? "" : pair.substring(equals + 1));
            checkArgument(before == null, "parameter '%s' must not be repeated", name);
        }
        return values;
    }

    /** @throws IllegalArgumentException if there is any parameter */
    static void none(String query) {
        checkArgument(isEmpty(query), "unknown parameter in '%s'; this route accepts none", query);
    }

    private static boolean isEmpty(String query) {
        return query.isEmpty() || query.equals("?");
    }

    /** Returns a parameter that is true if it has no value, and false if it is absent. */
    boolean flag(String name) {
        String value = values.get(name);
        if (value == null) {
            return false;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                throw new IllegalArgumentException(
                        "parameter '" + name + "' must be true or false, or have no value, not '" + value + "'");
        };
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * Returns the decoded value, or null if the parameter is absent. A plus sign is a space, as in HTML forms and most
     * clients.
     */
    @Nullable
    Bytes bytes(String name) {
        String value = values.get(name);
        return value == null ? null : PercentCode.decode(value.replace('+', ' '));
    }

    /** Returns the parameter as an integer from {@code min} to {@code max}, or {@code otherwise} if it is absent. */
    long number(String name, long otherwise, long min, long max) {
        String value = values.get(name);
        if (value == null) {
            return otherwise;
        }
        boolean isNumber = value.matches("[0-9]{1,18}");
        checkArgument(
                isNumber && Long.parseLong(value) >= min && Long.parseLong(value) <= max,
                "parameter '%s' must be a number from %s to %s, not '%s'",
                name,
                min,
                max,
                value);
        return Long.parseLong(value);
    }

    /** Returns the parameter, which must be one of the given words. The first word is the default. */
    String word(String name, String... words) {
        String value = values.get(name);
        if (value == null) {
            return words[0];
        }
        checkArgument(
                Arrays.asList(words).contains(value),
                "parameter '%s' must be %s, not '%s'",
                name,
                String.join(" or ", words),
                value);
        return value;
    }
}
