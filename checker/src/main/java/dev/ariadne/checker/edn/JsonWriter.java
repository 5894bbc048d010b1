package dev.ariadne.checker.edn;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints values as JSON on one line. Any value that {@link EdnWriter} can print survives a round trip through
 * {@link JsonParser}.
 */
public final class JsonWriter {
    private final StringBuilder out;

    private JsonWriter(StringBuilder out) {
        this.out = out;
    }

    /** Returns a value as JSON. Throws IllegalArgumentException if EDN cannot represent the value. */
    public static String print(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        print(value, out);
        return out.toString();
    }

    /** Appends a value as JSON. Throws IllegalArgumentException if EDN cannot represent the value. */
    public static void print(@Nullable Object value, StringBuilder out) {
        new JsonWriter(out).value(value);
    }

    private void value(@Nullable Object value) {
        if (value == null || isPlain(value)) {
            out.append(value);
        } else if (value instanceof String string) {
            EdnWriter.quote(string, out);
        } else if (value instanceof List<?> list) {
            array(list);
        } else if (value instanceof int[] ints) {
            array(Ints.asList(ints));
        } else if (value instanceof long[] longs) {
            array(Longs.asList(longs));
        } else if (value instanceof Map<?, ?> map && isObject(map)) {
            object(map);
        } else {
            out.append("{\"" + JsonParser.EDN + "\":");
            EdnWriter.quote(EdnWriter.print(value), out);
            out.append('}');
        }
    }

    /** Returns whether the value's {@code toString} is valid JSON. */
    private static boolean isPlain(Object value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof BigInteger
                || value instanceof Boolean
                || (value instanceof Double number && Double.isFinite(number));
    }

    private static boolean isObject(Map<?, ?> map) {
        boolean names = map.keySet().stream().allMatch(key -> key instanceof String);
        return names && !(map.size() == 1 && map.containsKey(JsonParser.EDN));
    }

    private void array(Collection<?> elements) {
        out.append('[');
        String between = "";
        for (Object element : elements) {
            out.append(between);
            value(element);
            between = ",";
        }
        out.append(']');
    }

    private void object(Map<?, ?> members) {
        out.append('{');
        String between = "";
        for (Map.Entry<?, ?> member : members.entrySet()) {
            out.append(between);
            EdnWriter.quote(String.valueOf(member.getKey()), out);
            out.append(':');
            value(member.getValue());
            between = ",";
        }
        out.append('}');
    }
}
