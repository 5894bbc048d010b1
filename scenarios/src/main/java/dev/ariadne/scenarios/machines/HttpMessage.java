package dev.ariadne.scenarios.machines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 request or response.
 *
 * @param head the start line and the headers, each with its line end
 */
public record HttpMessage(String head, Bytes body) {
    private static final String LINE_END = "\r\n";

    /** Returns the words of the start line. */
    public List<String> startLine() {
        return List.of(head.substring(0, head.indexOf(LINE_END)).split(" ", 3));
    }

    /** Returns the status of a response. */
    public int status() {
        return Integer.parseInt(startLine().get(1));
    }

    /** Returns the value of a numeric header, or zero if the message lacks that header. */
    public long number(String lowerCaseName) {
        String value = header(lowerCaseName);
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    /** Returns the value of a header, or an empty string if the message lacks that header. */
    public String header(String lowerCaseName) {
        int line = head.toLowerCase(Locale.ROOT).indexOf(LINE_END + lowerCaseName + ":");
        int value = head.indexOf(':', line) + 1;
        return line < 0
                ? ""
                : head.substring(value, head.indexOf(LINE_END, value)).strip();
    }

    /** Returns the bytes of the message, with a header for the length of the body. */
    public byte[] encode() {
        byte[] start = (head + "Content-Length: " + body.length() + LINE_END + LINE_END).getBytes(ISO_8859_1);
        byte[] all = Arrays.copyOf(start, start.length + body.length());
        body.buffer().get(all, start.length, body.length());
        return all;
    }

    /**
     * Collects the bytes of consecutive messages as they arrive. This parser also runs on the machines of the scenario {@code production-replica}, where
     * Netty's codec would change the runs of saved plans.
     */
    public static final class Parser {
        private final StringBuilder unparsed = new StringBuilder();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private final boolean omitsBodies;
        private @Nullable HttpMessage headOnly;

        public Parser() {
            this(/* omitsBodies= */ false);
        }

        /** @param omitsBodies whether the messages are responses to HEAD */
        Parser(boolean omitsBodies) {
            this.omitsBodies = omitsBodies;
        }

        /** Adds bytes, and returns the next message if it is complete. */
        public @Nullable HttpMessage add(byte[] bytes, int length) {
            unparsed.append(new String(bytes, 0, length, ISO_8859_1));
            if (headOnly == null) {
                int end = unparsed.indexOf(LINE_END + LINE_END);
                if (end < 0) {
                    return null;
                }
                headOnly = new HttpMessage(unparsed.substring(0, end + LINE_END.length()), Bytes.EMPTY);
                unparsed.delete(0, end + 2 * LINE_END.length());
            }
            boolean isComplete = omitsBodies
                    || (headOnly.header("transfer-encoding").equals("chunked")
                            ? takeChunks()
                            : take(0, (int) headOnly.number("content-length"), 0));
            if (!isComplete) {
                return null;
            }
            HttpMessage message = new HttpMessage(headOnly.head, Bytes.wrap(body.toByteArray()));
            headOnly = null;
            body.reset();
            return message;
        }

        /** Moves the complete chunks to the body, and returns whether the last chunk was among them. */
        private boolean takeChunks() {
            for (int sizeEnd = unparsed.indexOf(LINE_END); sizeEnd >= 0; sizeEnd = unparsed.indexOf(LINE_END)) {
                int size = Integer.parseInt(unparsed, 0, sizeEnd, 16);
                if (size == 0) { // trailers may follow the last chunk
                    int end = unparsed.indexOf(LINE_END + LINE_END, sizeEnd);
                    return end >= 0 && take(end, 0, 2 * LINE_END.length());
                } else if (!take(sizeEnd + LINE_END.length(), size, LINE_END.length())) {
                    return false;
                }
            }
            return false;
        }

        /** Moves bytes to the body and drops the framing around them, if all have arrived. */
        private boolean take(int before, int length, int after) {
            if (unparsed.length() < before + length + after) {
                return false;
            }
            body.writeBytes(unparsed.substring(before, before + length).getBytes(ISO_8859_1));
            unparsed.delete(0, before + length + after);
            return true;
        }
    }
}
