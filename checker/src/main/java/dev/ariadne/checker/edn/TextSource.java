package dev.ariadne.checker.edn;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A buffered stream of characters that tracks line and column. A leading byte order mark is skipped. */
public final class TextSource {
    /** The value of {@link #peek} at the end of the input. */
    static final int END = -1;

    /** The result of {@link #integer} if it has consumed nothing. */
    static final long NO_INTEGER = Long.MIN_VALUE;

    private static final int BUFFER = 1 << 16;
    private static final int WORD_MAX = 4096;
    private static final int AHEAD_MAX = BUFFER;

    /** Whether each ASCII character ends a word. */
    private static final boolean[] ENDS_WORD = new boolean[128];

    static {
        for (int c = 0; c < ENDS_WORD.length; c++) {
            ENDS_WORD[c] = Character.isWhitespace(c) || ",()[]{}\";\\".indexOf(c) >= 0;
        }
    }

    private final String name;
    private final @Nullable InputStream in;
    private final CharsetDecoder decoder;

    /** Bytes read and not yet decoded. */
    private final ByteBuffer bytes;

    private boolean bytesEnded;

    private char[] buffer;

    /** The buffer offset of the next character. Invariant: 0 ≤ at ≤ limit ≤ buffer.length. */
    private int at;

    private int limit;

    /** The input offset of the buffer's first character. */
    private long base;

    private int line = 1;

    /** The input offset of the current line's first character. */
    private long lineStart;

    private char lastLineEnd;
    private int wordHash;

    private TextSource(String name, @Nullable InputStream in, Charset charset, char[] buffer, int limit) {
        this.name = name;
        this.in = in;
        this.decoder = charset.newDecoder();
        this.bytes = ByteBuffer.allocate(in == null ? 0 : BUFFER).limit(0);
        this.bytesEnded = in == null;
        this.buffer = buffer;
        this.limit = limit;
    }

    /** Creates a source for a string. {@code name} is its name in error messages. */
    public static TextSource of(String name, String text) {
        // Files.readString keeps a byte order mark.
        char[] chars = text.substring(text.startsWith("\ufeff") ? 1 : 0).toCharArray();
        return new TextSource(name, null, StandardCharsets.UTF_8, chars, chars.length);
    }

    /**
     * Creates a source that reads a stream on demand. The stream may be UTF-8 or UTF-16, and may be gzipped. Any later
     * read error is thrown as an {@link UncheckedIOException}.
     *
     * @throws UncheckedIOException if the first bytes cannot be read
     */
    public static TextSource of(String name, InputStream in) {
        try {
            Encoding encoding = Encoding.of(name, in);
            return new TextSource(name, encoding.in(), encoding.charset(), new char[BUFFER], 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns up to one buffer of upcoming text without consuming it. */
    public String beginning() {
        while (limit - at < AHEAD_MAX && fill()) {
            // The loop's condition reads the input, so the body is empty.
        }
        return new String(buffer, at, Math.min(limit - at, AHEAD_MAX));
    }

    /**
     * Returns whether the text begins with a non-empty JSON object, or with an array that starts with such an object.
     */
    public boolean startsLikeJson() {
        int i = afterBlanks(0);
        if (ahead(i) == '[') {
            i = afterBlanks(i + 1);
        }
        return ahead(i) == '{' && ahead(afterBlanks(i + 1)) == '"';
    }

    private int afterBlanks(int offset) {
        int i = offset;
        while (Character.isWhitespace(ahead(i))) {
            i++;
        }
        return i;
    }

    /**
     * Returns the character {@code offset} places after the next one, or {@link #END} beyond the input or the lookahead
     * limit.
     */
    int ahead(int offset) {
        while (at + offset >= limit) {
            if (offset >= AHEAD_MAX || !fill()) {
                return END;
            }
        }
        return buffer[at + offset];
    }

    /** Returns the next character, or {@link #END}. */
    int peek() {
        return at < limit || fill() ? buffer[at] : END;
    }

    /** Consumes the next character, which must exist. */
    char take() {
        char c = buffer[at++];
        if (c == '\n' || c == '\r') {
            boolean completesCrLf = c == '\n' && lastLineEnd == '\r' && lineStart == base + at - 1;
            line += completesCrLf ? 0 : 1;
            lastLineEnd = c;
            lineStart = base + at;
        }
        return c;
    }

    /** Skips spaces and commas within the buffer, and returns the next character, or {@link #END} at the buffer's end. */
    int skipSeparators() {
        char[] chars = buffer;
        for (int i = at, end = limit; i < end; i++) {
            char c = chars[i];
            if (c != ' ' && c != ',') {
                at = i;
                return c;
            }
        }
        return END;
    }

    /** Skips spaces, tabs and line ends, and returns the next character or {@link #END}. */
    int skipBlanks() {
        if (at < limit && buffer[at] > ' ') {
            return buffer[at];
        }
        return skipSomeBlanks();
    }

    private int skipSomeBlanks() {
        int c = peek();
        while (c <= ' ' && (c == ' ' || c == '\n' || c == '\r' || c == '\t')) {
            take();
            c = peek();
        }
        return c;
    }

    /** Consumes a text without a line end, and returns true if it comes next within the buffer. */
    boolean skip(char[] expected) {
        char[] chars = buffer;
        int from = at;
        if (limit - from < expected.length) {
            return false;
        }
        for (int i = 0; i < expected.length; i++) {
            if (chars[from + i] != expected[i]) {
                return false;
            }
        }
        at = from + expected.length;
        return true;
    }

    /**
     * Consumes the string whose quote is next, and returns its content. Returns null and consumes nothing if the string
     * has an escape or a control character, or does not end within the buffer.
     */
    @Nullable
    String plainString(ValueCache recent) {
        char[] chars = buffer;
        int hash = 0;
        for (int i = at + 1, end = limit; i < end; i++) {
            char c = chars[i];
            if (c == '"') {
                String string = recent.string(chars, at + 1, i, hash);
                at = i + 1;
                return string;
            }
            if (c < ' ' || c == '\\') {
                break;
            }
            hash = 31 * hash + c;
        }
        return null;
    }

    /**
     * Consumes a decimal integer, and returns it. Returns {@link #NO_INTEGER} and consumes nothing if another word is
     * next, if the integer is close to the limits of a long, or if it does not end within the buffer.
     */
    long integer() {
        char[] chars = buffer;
        int end = limit;
        int first = at < end && chars[at] == '-' ? at + 1 : at;
        long value = 0;
        int i = first;
        for (; i < end && chars[i] >= '0' && chars[i] <= '9' && value < Long.MAX_VALUE / 10; i++) {
            value = 10 * value + chars[i] - '0';
        }
        if (i == first || i == end || (chars[first] == '0' && i > first + 1) || !endsWord(chars[i])) {
            return NO_INTEGER;
        }
        value = first == at ? value : -value;
        at = i;
        return value;
    }

    /** Consumes the text up to the next blank, bracket, quote, backslash or comment, and returns it as a shared string. */
    String word(ValueCache recent) {
        int length = measureWord();
        at += length;
        return recent.string(buffer, at - length, at, wordHash);
    }

    /** Consumes the name of a keyword. Returns null and consumes nothing if the name is not valid. */
    @Nullable
    Keyword keyword(ValueCache recent) {
        int length = measureWord();
        Keyword keyword = recent.keyword(buffer, at, at + length, wordHash);
        at += keyword == null ? 0 : length;
        return keyword;
    }

    /** Loads the next word into the buffer, sets {@link #wordHash}, and returns the word's length. */
    private int measureWord() {
        int length = 0;
        int hash = 0;
        do {
            char[] chars = buffer;
            int to = at + length;
            for (int end = limit; to < end && !endsWord(chars[to]); to++) {
                hash = 31 * hash + chars[to];
            }
            length = to - at;
            if (length > WORD_MAX) {
                throw error(position(), "a word of more than " + WORD_MAX + " characters");
            }
        } while (at + length == limit && fill());
        wordHash = hash;
        return length;
    }

    private static boolean endsWord(char c) {
        return c < ENDS_WORD.length ? ENDS_WORD[c] : Character.isWhitespace(c);
    }

    /** Returns whether a result of {@link #peek} ends a line. Lines end with LF, CRLF or CR. */
    static boolean endsLine(int c) {
        return c == '\n' || c == '\r' || c == END;
    }

    /** Consumes the rest of the line, except for its terminator. */
    void skipToLineEnd() {
        while (!endsLine(peek())) {
            skip();
        }
    }

    /** Consumes the next character, which must not end a line. */
    void skip() {
        at++;
    }

    /** Returns the line and column of the next character, packed into one number for {@link #error}. */
    long position() {
        long column = base + at - lineStart + 1;
        return (long) line << Integer.SIZE | Math.min(column, Integer.MAX_VALUE);
    }

    /** Returns an error that points at {@code position}. */
    EdnException error(long position, String cause) {
        return new EdnException(name + ":" + (position >> Integer.SIZE) + ":" + (int) position + ": " + cause);
    }

    /** Adds at least one character to the buffer. Returns false at the end of the input. */
    private boolean fill() {
        if (bytesEnded && !bytes.hasRemaining()) {
            return false;
        }
        makeRoom();
        CharBuffer out = CharBuffer.wrap(buffer, limit, buffer.length - limit);
        while (true) {
            CoderResult result = decoder.decode(bytes, out, bytesEnded);
            if (out.position() > limit) {
                limit = out.position();
                return true;
            }
            if (result.isError()) {
                while (at < limit) {
                    take();
                }
                int wrong = bytes.get(bytes.position()) & 0xff;
                throw error(
                        position(),
                        String.format(
                                "byte 0x%02x is not %s here; save the file as UTF-8",
                                wrong, decoder.charset().name()));
            }
            if (bytesEnded) {
                return false;
            }
            read();
        }
    }

    private void makeRoom() {
        System.arraycopy(buffer, at, buffer, 0, limit - at);
        base += at;
        limit -= at;
        at = 0;
        if (limit > buffer.length / 2) {
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
    }

    private void read() {
        bytes.compact();
        try {
            int count = in == null ? -1 : in.read(bytes.array(), bytes.position(), bytes.remaining());
            if (count < 0) {
                bytesEnded = true;
            } else {
                bytes.position(bytes.position() + count);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes.flip();
    }
}
