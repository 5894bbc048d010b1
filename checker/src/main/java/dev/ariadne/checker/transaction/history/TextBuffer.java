package dev.ariadne.checker.transaction.history;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A buffered byte stream. Bytes read since {@link #mark()} stay in the buffer. */
final class TextBuffer {
    static final int END = -1;
    private static final int BUFFER = 1 << 16;

    private final @Nullable InputStream in;
    private byte[] buffer;
    private int at;
    private int limit;

    /** The offset of the first byte to keep, or -1. */
    private int mark = -1;

    TextBuffer(InputStream in) {
        this.in = in;
        buffer = new byte[BUFFER];
    }

    TextBuffer(byte[] text) {
        in = null;
        buffer = text;
        limit = text.length;
    }

    /** Returns the next byte, or {@link #END}. */
    int peek() throws IOException {
        return at < limit || fill() ? buffer[at] & 0xff : END;
    }

    void skip() {
        at++;
    }

    /** Consumes one or more digits and returns their value. Returns -1 if there are more than nine digits. */
    int digits() throws IOException {
        int number = 0;
        int count = 0;
        while (true) {
            if (at == limit && !fill()) {
                return count > 9 ? -1 : number;
            }
            int digit = buffer[at] - '0';
            if (digit < 0 || digit > 9) {
                return count > 9 ? -1 : number;
            }
            number = 10 * number + digit;
            count++;
            at++;
        }
    }

    /** Consumes digits and returns their value, which overflows if it is too large for a long. */
    long number() throws IOException {
        long number = 0;
        for (int c = peek(); c >= '0' && c <= '9'; c = peek()) {
            number = 10 * number + c - '0';
            at++;
        }
        return number;
    }

    void mark() {
        mark = at;
    }

    void clearMark() {
        mark = -1;
    }

    /** Returns the bytes consumed since the mark, and clears the mark. */
    byte[] taken() {
        byte[] taken = Arrays.copyOfRange(buffer, mark, at);
        mark = -1;
        return taken;
    }

    private boolean fill() throws IOException {
        if (in == null) {
            return false;
        }
        int keep = mark < 0 ? at : mark;
        System.arraycopy(buffer, keep, buffer, 0, limit - keep);
        at -= keep;
        limit -= keep;
        mark = mark < 0 ? mark : 0;
        if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * limit);
        }
        int count = in.read(buffer, limit, buffer.length - limit);
        if (count <= 0) {
            return false;
        }
        limit += count;
        return true;
    }
}
