package dev.ariadne.sim.story;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts lists, maps, strings, numbers, booleans and null to JSON. The text is also safe inside an HTML script element. It uses only Gson's
 * stream writer, which has no caches, so code on a machine may call it.
 */
public final class JsonText {
    /** Matches the start of a tag, and a surrogate without its partner, which UTF-8 cannot encode. */
    private static final Pattern UNSAFE = Pattern.compile("[<\\p{Cs}]");

    private JsonText() {}

    /** Returns JSON with a line for each member and element. */
    public static String indented(Object value) {
        return of(value, "  ") + "\n";
    }

    public static String of(@Nullable Object value) {
        return of(value, "");
    }

    private static String of(@Nullable Object value, String indent) {
        StringWriter text = new StringWriter();
        try (JsonWriter json = new JsonWriter(text)) {
            json.setIndent(indent);
            write(value, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNSAFE.matcher(text.toString())
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }

    private static void write(@Nullable Object value, JsonWriter json) throws IOException {
        if (value instanceof Map<?, ?> map) {
            json.beginObject();
            for (Map.Entry<?, ?> member : map.entrySet()) {
                write(member.getValue(), json.name(String.valueOf(member.getKey())));
            }
            json.endObject();
        } else if (value instanceof List<?> list) {
            json.beginArray();
            for (Object element : list) {
                write(element, json);
            }
            json.endArray();
        } else if (value instanceof String text) {
            json.value(text);
        } else {
            json.jsonValue(String.valueOf(value));
        }
    }
}
