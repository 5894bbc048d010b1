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

    /** A second since the epoch and its formatted date. */
    private record Moment(long second, String text) {}

    private static volatile Moment lastMoment = new Moment(0, "");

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
        return buffer(buffers, text(answer, keepAlive, false), answer.body(), "");
    }

    /**
     * Encodes only the status line and headers, for a HEAD request or a streamed response.
     *
     * @param chunked whether a chunked body follows
     */
    static ByteBuf head(ByteBufAllocator buffers, ApiResponse answer, boolean keepAlive, boolean chunked) {
        return buffer(buffers, text(answer, keepAlive, chunked), Bytes.EMPTY, "");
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

    private static String text(ApiResponse answer, boolean keepAlive, boolean chunked) {
        HttpResponseStatus status = HttpResponseStatus.valueOf(answer.status());
        StringBuilder head = new StringBuilder(160).append("HTTP/1.1 ").append(status.code());
        head.append(' ').append(status.reasonPhrase()).append(END);
        if (chunked) {
            header(head, "transfer-encoding", "chunked");
        } else if (answer.rest() == null && status.code() != 204 && status.code() != 304) {
            header(head, "content-length", Integer.toString(answer.body().length()));
        }
        header(head, "date", date());
        if (!answer.contentType().isEmpty()) {
            header(head, "content-type", answer.contentType());
        }
        answer.headers().forEach((name, value) -> header(head, name, value));
        if (!keepAlive) {
            header(head, "connection", "close");
        }
        return head.append(END).toString();
    }

    private static void header(StringBuilder head, String name, String value) {
        head.append(name).append(": ").append(value).append(END);
    }

    private static ByteBuf buffer(ByteBufAllocator buffers, String before, Bytes bytes, String after) {
        return buffers.ioBuffer(before.length() + bytes.length() + after.length())
                .writeBytes(before.getBytes(ISO_8859_1))
                .writeBytes(bytes.toByteArray())
                .writeBytes(after.getBytes(ISO_8859_1));
    }

    private static String date() {
        long second = System.currentTimeMillis() / 1000;
        Moment moment = lastMoment;
        if (moment.second != second) {
            moment =
                    new Moment(second, DATE.format(Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)));
            lastMoment = moment;
        }
        return moment.text;
    }
}
