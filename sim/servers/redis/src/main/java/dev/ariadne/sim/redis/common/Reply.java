package dev.ariadne.sim.redis.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One complete message from the server, in RESP2 or RESP3. */
public final class Reply {
    private static final int ELEMENTS_SHOWN = 8;
    private static final int LINE_CHARS_MAX = 200;

    /** A script can return tables that are nested deeply enough to overflow the stack. */
    private static final int DEPTH_MAX = 100;

    private final byte[] bytes;

    /** @param bytes a message that {@link RespBuffer} has found to be well formed */
    public Reply(byte[] bytes) {
        this.bytes = bytes;
    }

    /** One value of a message. Its text has one character for each byte. */
    private record Node(char type, @Nullable String text, List<Node> elements) {}

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the first character, which identifies the type in the protocol. */
    public char type() {
        return (char) bytes[0];
    }

    public boolean isError() {
        return type() == '-' || type() == '!';
    }

    /** Returns the text of a scalar, or of the first element of an array, or else an empty string. */
    public String firstText() {
        Node root = new Parser().next(0);
        String text = root.elements.isEmpty() ? root.text : root.elements.get(0).text;
        return text == null ? "" : text;
    }

    /** Returns null, a {@code Long}, a {@code String} decoded as UTF-8, or a list of such values. */
    public @Nullable Object toJava() {
        return toJava(new Parser().next(0));
    }

    private static @Nullable Object toJava(Node node) {
        if (node.text == null) {
            return null;
        } else if (RespBuffer.isAggregate(node.type)) {
            List<@Nullable Object> values = new ArrayList<>();
            node.elements.forEach(element -> values.add(toJava(element)));
            return Collections.unmodifiableList(values);
        }
        return node.type == ':' ? (Object) Long.valueOf(node.text) : new String(node.text.getBytes(ISO_8859_1), UTF_8);
    }

    /** Returns one short line, such as {@code ["a", 1, (nil)]}. */
    @Override
    public String toString() {
        return clip(describe(new Parser().next(0)));
    }

    private static String describe(Node node) {
        if (node.text == null) {
            return "(nil)";
        }
        return switch (node.type) {
            case '$', '=' -> Display.quoted(node.text);
            case '-', '!' -> "(error) " + clip(node.text).replaceAll("[^ -~]", " ");
            case '#' -> node.text.equals("t") ? "true" : "false";
            case '%' -> "{" + describe(node.elements, ": ") + "}";
            case '*', '~', '>' -> "[" + describe(node.elements, ", ") + "]";
            default -> clip(node.text).replaceAll("[^ -~]", " ");
        };
    }

    /** @param pairSeparator follows each element with an even index */
    private static String describe(List<Node> elements, String pairSeparator) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(elements.size(), ELEMENTS_SHOWN); i++) {
            text.append(i == 0 ? "" : i % 2 == 1 ? pairSeparator : ", ").append(describe(elements.get(i)));
        }
        return text + (elements.size() > ELEMENTS_SHOWN ? ", and " + (elements.size() - ELEMENTS_SHOWN) + " more" : "");
    }

    private static String clip(String text) {
        return text.length() <= LINE_CHARS_MAX ? text : text.substring(0, LINE_CHARS_MAX) + "...";
    }

    private final class Parser {
        private int position;

        Node next(int depth) {
            if (depth > DEPTH_MAX || position == bytes.length) {
                position = bytes.length;
                return new Node('+', "...", List.of());
            }
            char type = (char) bytes[position];
            int lineEnd = RespBuffer.lineEnd(bytes, position, bytes.length);
            String line = new String(bytes, position + 1, lineEnd - position - 1, ISO_8859_1);
            position = lineEnd + 2;
            boolean hasLength = RespBuffer.isAggregate(type) || RespBuffer.isBulk(type);
            int length = hasLength ? Integer.parseInt(line) : 0;
            if (type == '_' || length < 0) {
                return new Node(type, null, List.of());
            } else if (RespBuffer.isBulk(type)) {
                String text = new String(bytes, position, length, ISO_8859_1);
                position += length + 2;
                return new Node(type, text, List.of());
            }
            List<Node> elements = new ArrayList<>();
            for (long i = RespBuffer.elementCount(type, length); i > 0; i--) {
                elements.add(next(depth + 1));
            }
            // An attribute annotates the value that follows it.
            return type == '|' ? elements.get(elements.size() - 1) : new Node(type, line, elements);
        }
    }
}
