package dev.ariadne.sim.story;

import com.google.gson.stream.JsonWriter;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts lists, maps, strings, numbers, booleans and null to JSON. The text is also safe inside an HTML script element. It uses only Gson's
 * stream writer, which has no caches, so code on a machine may call it.
 */
public final class JsonText {
    private JsonText() {}

    /** Like {@link #masked}, but with a line for each member and element. */
    public static String indented(Object value) {
        return of(value, "  ", Secrets::mask) + "\n";
    }

    public static String of(@Nullable Object value) {
        return of(value, "", text -> text);
    }

    /** Returns JSON for a report, whose strings have no {@link Secrets}. */
    static String masked(Object value) {
        return masked(value, Secrets.masker());
    }

    static String masked(Object value, UnaryOperator<String> masker) {
        return of(value, "", masker);
    }

    private static String of(@Nullable Object value, String indent, UnaryOperator<String> mask) {
        StringWriter text = new StringWriter();
        try (JsonWriter json = new JsonWriter(text)) {
            json.setIndent(indent);
            write(value, json, mask);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return escapeUnsafe(text.toString());
    }

    /** Escapes the start of a tag, and a surrogate without its partner, which UTF-8 cannot encode. */
    private static String escapeUnsafe(String json) {
        StringBuilder safe = new StringBuilder();
        int copied = 0;
        for (int at = 0; at < json.length(); at++) {
            char next = json.charAt(at);
            if (next == '<' || Character.isSurrogate(next)) {
                if (Character.isSupplementaryCodePoint(json.codePointAt(at))) {
                    at++;
                } else {
                    safe.append(json, copied, at)
                            .append("\\u")
                            .append(HexFormat.of().toHexDigits(next));
                    copied = at + 1;
                }
            }
        }
        return copied == 0 ? json : safe.append(json, copied, json.length()).toString();
    }

    private static void write(@Nullable Object value, JsonWriter json, UnaryOperator<String> mask) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.beginObject();
            for (Map.Entry<?, ?> member : map.entrySet()) {
                write(member.getValue(), json.name(mask.apply(String.valueOf(member.getKey()))), mask);
            }
            json.endObject();
        } else if (value instanceof List<?> list) {
            json.beginArray();
            for (Object element : list) {
                write(element, json, mask);
            }
            json.endArray();
        } else if (value instanceof String text) {
            json.value(mask.apply(text));
        } else {
            json.jsonValue(String.valueOf(value));
        }
    }
}
