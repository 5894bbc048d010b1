package dev.ariadne.sim.redis.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits one direction of a connection into the messages of the Redis protocol. It accepts any bytes. */
public final class RespBuffer {
    private static final int INCOMPLETE = -1;
    private static final int MALFORMED = -2;

    /** The server's own limit for a line. */
    private static final int LINE_BYTES_MAX = 64 * 1024;

    private byte[] data = new byte[256];
    private int start;
    private int end;

    public void append(byte[] bytes, int length) {
        if (end + length > data.length) {
            int kept = end - start;
            byte[] target = kept + length > data.length ? new byte[2 * (kept + length)] : data;
            System.arraycopy(data, start, target, 0, kept);
            data = target;
            start = 0;
            end = kept;
        }
        System.arraycopy(bytes, 0, data, end, length);
        end += length;
    }

    /** Returns the next complete request, or null. Malformed data becomes one request without words, for the server to reject. */
    public @Nullable Command nextCommand() {
        if (start == end) {
            return null;
        } else if (data[start] != '*') {
            return nextInlineCommand();
        }
        int messageEnd = messageEnd(true);
        if (messageEnd < 0) {
            return messageEnd == INCOMPLETE ? null : new Command(take(end), List.of());
        }
        List<String> words = new ArrayList<>();
        for (int at = lineEnd(data, start, end) + 2; at < messageEnd; ) {
            int lineEnd = lineEnd(data, at, end);
            int length = (int) number(at + 1, lineEnd);
            words.add(new String(data, lineEnd + 2, length, ISO_8859_1));
            at = lineEnd + 2 + length + 2;
        }
        return new Command(take(messageEnd), words);
    }

    /**
     * Parses an inline command. Quotes are simply removed, because the words are used only to recognize and display the command. The server parses
     * the original bytes.
     */
    private @Nullable Command nextInlineCommand() {
        for (int at = start; at < end; at++) {
            if (data[at] == '\n') {
                byte[] line = take(at + 1);
                String text =
                        new String(line, ISO_8859_1).replaceAll("[\"']", "").strip();
                return new Command(line, text.isEmpty() ? List.of() : List.of(text.split("\\s+")));
            }
        }
        return end - start > LINE_BYTES_MAX ? new Command(take(end), List.of()) : null;
    }

    /** Returns the next complete message from the server, or null. Malformed data is discarded. */
    public @Nullable Reply nextReply() {
        int messageEnd = messageEnd(false);
        if (messageEnd == MALFORMED) {
            start = end;
        }
        return messageEnd < 0 ? null : new Reply(take(messageEnd));
    }

    /** Returns the index after the first message, {@link #INCOMPLETE} or {@link #MALFORMED}. */
    private int messageEnd(boolean isRequest) {
        long at = start;
        for (long missing = 1; missing > 0; missing--) {
            if (at >= end) {
                return INCOMPLETE;
            }
            char type = (char) data[(int) at];
            boolean isArgument = isRequest && at > start;
            if (isArgument ? type != '$' : "+-:_#,($=!*~>%|".indexOf(type) < 0) {
                return MALFORMED;
            }
            int lineEnd = lineEnd(data, (int) at, end);
            if (lineEnd < 0) {
                return isRequest && end - at > LINE_BYTES_MAX ? MALFORMED : INCOMPLETE;
            }
            long length = isBulk(type) || isAggregate(type) ? number((int) at + 1, lineEnd) : -1;
            if (length < (isArgument ? 0 : -1)) {
                return MALFORMED;
            }
            at = lineEnd + 2 + (isBulk(type) && length >= 0 ? length + 2 : 0);
            missing += length < 0 ? 0 : elementCount(type, length);
        }
        return at > end ? INCOMPLETE : (int) at;
    }

    /** Returns a length of at most nine digits, -1, or {@link #MALFORMED}. */
    private long number(int from, int to) {
        if (to - from == 2 && data[from] == '-' && data[from + 1] == '1') {
            return -1;
        }
        long value = 0;
        for (int at = from; at < to; at++) {
            if (data[at] < '0' || data[at] > '9') {
                return MALFORMED;
            }
            value = 10 * value + data[at] - '0';
        }
        return to == from || to - from > 9 ? MALFORMED : value;
    }

    private byte[] take(int to) {
        byte[] bytes = Arrays.copyOfRange(data, start, to);
        start = to;
        return bytes;
    }

    /** Returns the index of the first CR LF in a range, or -1. */
    static int lineEnd(byte[] bytes, int from, int to) {
        for (int at = from; at + 1 < to; at++) {
            if (bytes[at] == '\r' && bytes[at + 1] == '\n') {
                return at;
            }
        }
        return -1;
    }

    public static boolean isBulk(char type) {
        return type == '$' || type == '=' || type == '!';
    }

    static boolean isAggregate(char type) {
        return "*~>%|".indexOf(type) >= 0;
    }

    /** Returns how many values follow a header. The pairs of an attribute are followed by the value that they annotate. */
    static long elementCount(char type, long length) {
        return switch (type) {
            case '*', '~', '>' -> length;
            case '%' -> 2 * length;
            case '|' -> 2 * length + 1;
            default -> 0;
        };
    }
}
