package dev.ariadne.scenarios.lab.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A minimal HTTP/1.1 client that parses only the status and the length of each response. */
final class Http1Dialect implements Dialect {
    private static final int HEAD_BYTES_MAX = 8 << 10;
    private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(ISO_8859_1);
    private static final byte[] LENGTH = "content-length:".getBytes(ISO_8859_1);

    /** The bytes of the response received so far. */
    private byte[] answer = new byte[512];

    private int length;

    @Override
    public void prepare(ByteBuffer request) {}

    @Override
    public Answer read(ByteBuffer arrived) throws IOException {
        int more = arrived.remaining();
        if (length + more > answer.length) {
            answer = Arrays.copyOf(answer, Math.max(2 * answer.length, length + more));
        }
        arrived.get(answer, length, more);
        length += more;
        if (!isWhole()) {
            return Answer.UNDER_WAY;
        }
        length = 0;
        return answer["HTTP/1.1 ".length()] == '2' ? Answer.DONE : Answer.FAILED;
    }

    private boolean isWhole() throws IOException {
        int body = indexOf(END_OF_HEAD, 0, length);
        if (body < 0 && length > HEAD_BYTES_MAX) {
            throw new IOException("not an HTTP response: " + new String(answer, 0, 100, ISO_8859_1));
        }
        return body >= 0 && length >= body + END_OF_HEAD.length + bodyLength(body);
    }

    /** Returns the Content-Length, or zero if the header is absent, as in a 204 response. */
    private int bodyLength(int headEnd) {
        int at = indexOf(LENGTH, 0, headEnd);
        int bytes = 0;
        for (int i = at < 0 ? headEnd : at + LENGTH.length; i < headEnd && answer[i] != '\r'; i++) {
            bytes = answer[i] == ' ' ? bytes : 10 * bytes + answer[i] - '0';
        }
        return bytes;
    }

    /** Searches the response for a lower-case text, ignoring case. */
    private int indexOf(byte[] text, int from, int end) {
        for (int i = from; i <= end - text.length; i++) {
            int matched = 0;
            while (matched < text.length && lower(answer[i + matched]) == text[matched]) {
                matched++;
            }
            if (matched == text.length) {
                return i;
            }
        }
        return -1;
    }

    private int lower(byte b) {
        return b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
    }
}
