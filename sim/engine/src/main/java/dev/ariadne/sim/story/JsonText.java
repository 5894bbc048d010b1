package dev.ariadne.sim.story;

import com.google.gson.stream.JsonWriter;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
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

    /** Like {@link #masked}, but with a line for each member and element. */
    public static String indented(Object value) {
        return of(value, "  ", Secrets::mask) + "\n";
    }

    public static String of(@Nullable Object value) {
        return of(value, "", text -> text);
    }

    /** Returns JSON for a report, whose strings have no {@link Secrets}. */
    static String masked(Object value) {
        return of(value, "", Secrets::mask);
    }

    private static String of(@Nullable Object value, String indent, UnaryOperator<String> mask) {
        StringWriter text = new StringWriter();
        try (JsonWriter json = new JsonWriter(text)) {
            json.setIndent(indent);
            write(value, json, mask);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNSAFE.matcher(text.toString())
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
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
