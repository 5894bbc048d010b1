package dev.ariadne.sim.text;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;

/** Parses and compares JSON as RFC 8259 defines it. */
public final class StrictJson {
    private StrictJson() {}

    /** Returns nothing unless the text is exactly one JSON value. */
    public static Optional<JsonElement> parse(String text) {
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            JsonElement value = JsonParser.parseReader(reader);
            return !text.isBlank() && reader.peek() == JsonToken.END_DOCUMENT ? Optional.of(value) : Optional.empty();
        } catch (JsonParseException | IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the value at a JSON Pointer. */
    public static Optional<JsonElement> at(JsonElement document, String pointer) {
        JsonElement value = document;
        for (String token : Splitter.on('/').split(pointer.substring(1))) {
            Integer index = Ints.tryParse(token);
            if (value instanceof JsonObject object) {
                value = object.get(token.replace("~1", "/").replace("~0", "~"));
            } else if (value instanceof JsonArray array && index != null && index >= 0 && index < array.size()) {
                value = array.get(index);
            } else {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(value);
    }

    /** Returns a string without its quotes, nothing for null, and any other value as JSON. */
    public static Optional<String> text(JsonElement value) {
        return value.isJsonNull()
                ? Optional.empty()
                : Optional.of(value.isJsonPrimitive() ? value.getAsString() : value.toString());
    }

    /** Gson's own comparison rounds numbers to doubles, and would confuse two 64-bit IDs. */
    public static boolean areEqual(JsonElement one, JsonElement other) {
        if (one instanceof JsonObject left && other instanceof JsonObject right) {
            return left.keySet().equals(right.keySet())
                    && left.keySet().stream().allMatch(name -> areEqual(left.get(name), right.get(name)));
        } else if (one instanceof JsonArray left && other instanceof JsonArray right) {
            return left.size() == right.size()
                    && Streams.zip(left.asList().stream(), right.asList().stream(), StrictJson::areEqual)
                            .allMatch(Boolean::booleanValue);
        }
        return one.equals(other)
                && (!(one instanceof JsonPrimitive number && number.isNumber())
                        || one.getAsBigDecimal().compareTo(other.getAsBigDecimal()) == 0);
    }

    /** Returns the text as the content of a JSON string, without the surrounding quotes. */
    public static String escape(String text) {
        String quoted = new JsonPrimitive(text).toString();
        return quoted.substring(1, quoted.length() - 1);
    }
}
