package dev.ariadne.checker.edn;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prints values as JSON on one line. Any value that {@link EdnWriter} can print survives a round trip through
 * {@link JsonParser}.
 */
public final class JsonWriter {
    /** Gson does not escape a surrogate without its partner, although UTF-8 cannot encode it. */
    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private JsonWriter() {}

    /** Returns a value as JSON. Throws IllegalArgumentException if EDN cannot represent the value. */
    public static String print(@Nullable Object value) {
        return LONE_SURROGATE
                .matcher(tree(value).toString())
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }

    private static JsonElement tree(@Nullable Object value) {
        if (value == null) {
            return JsonNull.INSTANCE;
        } else if (value instanceof String string) {
            return new JsonPrimitive(string);
        } else if (value instanceof Boolean truth) {
            return new JsonPrimitive(truth);
        } else if (value instanceof Number number && isJsonNumber(number)) {
            return new JsonPrimitive(number);
        } else if (value instanceof int[] ints) {
            return tree(Ints.asList(ints));
        } else if (value instanceof long[] longs) {
            return tree(Longs.asList(longs));
        } else if (value instanceof List<?> list) {
            JsonArray array = new JsonArray();
            list.forEach(element -> array.add(tree(element)));
            return array;
        }
        JsonObject object = new JsonObject();
        if (value instanceof Map<?, ?> map && isObject(map)) {
            map.forEach((name, member) -> object.add(String.valueOf(name), tree(member)));
        } else {
            object.addProperty(JsonParser.EDN, EdnWriter.print(value));
        }
        return object;
    }

    private static boolean isJsonNumber(Number value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof BigInteger
                || (value instanceof Double number && Double.isFinite(number));
    }

    private static boolean isObject(Map<?, ?> map) {
        boolean names = map.keySet().stream().allMatch(key -> key instanceof String);
        return names && !(map.size() == 1 && map.containsKey(JsonParser.EDN));
    }
}
