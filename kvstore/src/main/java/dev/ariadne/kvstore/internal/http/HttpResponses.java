package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Encodes HTTP responses, with one buffer for each write. Netty's encoder is not used, because it needs a header table
 * for every response, which measurably reduces put throughput. No header contains client input, so header values need
 * no escaping.
 */
final class HttpResponses {
    /** The date format of RFC 9110, §5.6.7. */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US);

    private static final String END = "\r\n";

    /** Enough for the status line and headers of a response about a key. The buffer grows for longer ones. */
    private static final int HEAD_BYTES = 256;

    // Each part after the status line starts with the end of the previous line.
    private static final byte[] OK = statusLine(200);
    private static final byte[] NO_CONTENT = statusLine(204);
    private static final byte[] CONTENT_LENGTH = encode(END + "content-length: ");
    private static final byte[] BINARY_TYPE = encode(END + "content-type: " + ApiResponse.BINARY);
    private static final byte[] BEFORE_TAG = encode(END + TagConditions.ETAG + ": \"");
    private static final byte[] BEFORE_REVISION = encode("\"" + END + "Revision: ");
    private static final byte[] END_OF_HEAD = encode(END + END);

    /** Stops a browser from passing a response to a page of another site; see {@link BrowserGuard}. */
    private static final byte[] RESOURCE_POLICY = encode(END + "cross-origin-resource-policy: same-origin");

    /** A second since the epoch and its date header. */
    private static final class Moment {
        final long second;
        final byte[] header;

        Moment(long second) {
            this.second = second;
            header = encode(
                    END + "date: " + DATE.format(Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)));
        }
    }

    private static volatile Moment lastMoment = new Moment(0);

    private HttpResponses() {}

    /** Encodes {@code 100 Continue}. */
    static ByteBuf goAhead(ByteBufAllocator buffers) {
        return buffer(buffers, "HTTP/1.1 100 Continue" + END + END, Bytes.EMPTY, "");
    }

    /**
     * Encodes a complete response.
     *
     * @param keepAlive whether the connection stays open for another request
     */
    static ByteBuf whole(ByteBufAllocator buffers, ApiResponse answer, boolean keepAlive) {
        Bytes body = answer.body();
        ByteBuf out = writeHead(buffers.ioBuffer(HEAD_BYTES + body.length()), answer, keepAlive, false);
        return body.isEmpty() ? out : out.writeBytes(body.toByteArray());
    }

    /**
     * Encodes only the status line and headers, for a HEAD request or a streamed response.
     *
     * @param chunked whether a chunked body follows
     */
    static ByteBuf head(ByteBufAllocator buffers, ApiResponse answer, boolean keepAlive, boolean chunked) {
        return writeHead(buffers.ioBuffer(HEAD_BYTES), answer, keepAlive, chunked);
    }

    /**
     * Encodes one part of a streamed body. An empty chunk ends a chunked body. An unchunked body ends when the
     * connection closes.
     */
    static ByteBuf part(ByteBufAllocator buffers, Bytes part, boolean chunked) {
        return chunked
                ? buffer(buffers, Integer.toHexString(part.length()) + END, part, END)
                : buffer(buffers, "", part, "");
    }

    private static ByteBuf writeHead(ByteBuf out, ApiResponse answer, boolean keepAlive, boolean chunked) {
        int status = answer.status();
        out.writeBytes(
                switch (status) {
                    case 200 -> OK;
                    case 204 -> NO_CONTENT;
                    default -> statusLine(status);
                });
        if (chunked) {
            header(out, "transfer-encoding", "chunked");
        } else if (answer.rest() == null && status != 204 && status != 304) {
            out.writeBytes(CONTENT_LENGTH)
                    .writeBytes(encode(Integer.toString(answer.body().length())));
        }
        out.writeBytes(date()).writeBytes(RESOURCE_POLICY);
        if (answer.contentType().equals(ApiResponse.BINARY)) {
            out.writeBytes(BINARY_TYPE);
        } else if (!answer.contentType().isEmpty()) {
            header(out, "content-type", answer.contentType());
        }
        if (answer.revision() != 0) {
            byte[] digits = encode(Long.toString(answer.revision()));
            out.writeBytes(BEFORE_TAG)
                    .writeBytes(digits)
                    .writeBytes(BEFORE_REVISION)
                    .writeBytes(digits);
        }
        if (!answer.otherHeaders().isEmpty()) {
            answer.otherHeaders().forEach((name, value) -> header(out, name, value));
        }
        if (!keepAlive) {
            header(out, "connection", "close");
        }
        return out.writeBytes(END_OF_HEAD);
    }

    private static byte[] statusLine(int status) {
        return encode(
                "HTTP/1.1 " + status + " " + HttpResponseStatus.valueOf(status).reasonPhrase());
    }

    private static void header(ByteBuf out, String name, String value) {
        out.writeBytes(encode(END + name + ": " + value));
    }

    private static byte[] encode(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static ByteBuf buffer(ByteBufAllocator buffers, String before, Bytes bytes, String after) {
        return buffers.ioBuffer(before.length() + bytes.length() + after.length())
                .writeBytes(encode(before))
                .writeBytes(bytes.toByteArray())
                .writeBytes(encode(after));
    }

    private static byte[] date() {
        long second = System.currentTimeMillis() / 1000;
        Moment moment = lastMoment;
        if (moment.second != second) {
            moment = new Moment(second);
            lastMoment = moment;
        }
        return moment.header;
    }
}
