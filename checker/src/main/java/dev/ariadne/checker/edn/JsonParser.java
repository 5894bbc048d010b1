package dev.ariadne.checker.edn;

import com.google.common.primitives.Longs;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON with Gson, and produces the same types as {@link EdnParser}: null, {@code Boolean}, {@code Long} or
 * {@code BigInteger}, {@code Double}, {@code String}, {@code List}, and {@code Map} with string keys. A value that JSON
 * cannot represent is written as an object whose only member, {@value #EDN}, holds EDN text. Malformed input causes an
 * {@link EdnException}.
 */
public final class JsonParser {
    /** The name of the member that holds a value as EDN text. */
    static final String EDN = "#edn";

    private static final int DEPTH_MAX = 256;

    private final TextSource text;
    private final JsonInput input;
    private final ValueCache recent = new ValueCache();
    private final boolean isArray;
    private JsonReader reader;
    private boolean isInArray;

    /** Creates a parser for a sequence of objects, which are in an array or at the top level. */
    public JsonParser(TextSource text) {
        this.text = text;
        input = new JsonInput(text);
        isArray = input.skipBlanks() == '[';
        reader = newReader();
    }

    /** Parses a text that consists of one value. {@code source} is its name in error messages. */
    public static @Nullable Object parseOne(String source, String text) {
        JsonParser parser = new JsonParser(TextSource.of(source, text));
        try {
            Object value = parser.value(1);
            var unused = parser.reader.peek(); // rejects any text after the value
            return value;
        } catch (IOException e) {
            throw parser.malformed(e);
        }
    }

    private JsonReader newReader() {
        JsonReader strict = new JsonReader(input);
        strict.setStrictness(Strictness.STRICT);
        strict.setNestingLimit(Integer.MAX_VALUE); // the check of DEPTH_MAX has a clearer message
        return strict;
    }

    /** Moves to the next object of the sequence, and returns its position. Returns -1 at the end of the input. */
    public long nextObject() {
        try {
            if (!isArray) {
                if (input.skipBlanks() == TextSource.END) {
                    return -1;
                }
                reader = newReader(); // a strict reader accepts only one top-level value
            } else if (!isInArray) {
                reader.beginArray();
                isInArray = true;
            }
            if (reader.peek() == JsonToken.END_ARRAY) {
                reader.endArray();
            }
            return switch (reader.peek()) {
                case BEGIN_OBJECT -> text.position() - 1; // the brace has ended a piece
                case END_DOCUMENT -> -1;
                default -> throw input.errorInPiece("expected an operation object");
            };
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    /** Passes each member of the object that {@link #nextObject} has found to {@code add}, which returns false for a duplicate. */
    public void readMembers(BiPredicate<String, @Nullable Object> add) {
        try {
            members(add, 0);
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    /** Returns an error that points at {@code position}. */
    public EdnException error(long position, String cause) {
        return text.error(position, cause);
    }

    private EdnException malformed(IOException e) {
        return input.errorInPiece(e instanceof EOFException ? "the JSON ends too early" : "malformed JSON");
    }

    private @Nullable Object value(int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw input.errorInPiece("nested deeper than " + DEPTH_MAX);
        }
        return switch (reader.peek()) {
            case BEGIN_OBJECT -> object(depth);
            case BEGIN_ARRAY -> array(depth);
            case STRING -> recent.same(reader.nextString());
            case NUMBER -> number(reader.nextString());
            case BOOLEAN -> reader.nextBoolean();
            default -> {
                reader.nextNull();
                yield null;
            }
        };
    }

    private Object number(String digits) {
        Long small = Longs.tryParse(digits);
        return small != null ? recent.same(small) : Numbers.json(digits);
    }

    private List<@Nullable Object> array(int depth) throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        reader.beginArray();
        while (reader.hasNext()) {
            elements.add(value(depth + 1));
        }
        reader.endArray();
        return Collections.unmodifiableList(Arrays.asList(elements.toArray()));
    }

    private @Nullable Object object(int depth) throws IOException {
        long start = text.position() - 1;
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members(
                (name, value) -> {
                    boolean isNew = !members.containsKey(name);
                    members.put(name, value);
                    return isNew;
                },
                depth);
        try {
            return members.size() == 1 && members.get(EDN) instanceof String form
                    ? EdnParser.parseOne(EDN, form)
                    : Collections.unmodifiableMap(members);
        } catch (EdnException e) {
            throw error(start, "in the EDN, " + e.getMessage());
        }
    }

    private void members(BiPredicate<String, @Nullable Object> add, int depth) throws IOException {
        reader.beginObject();
        while (reader.hasNext()) {
            String name = recent.same(reader.nextName());
            long position = input.piecePosition();
            if (!add.test(name, value(depth + 1))) {
                throw error(position, "an object with member \"" + EdnParser.printable(name) + "\" twice");
            }
        }
        reader.endObject();
    }
}
