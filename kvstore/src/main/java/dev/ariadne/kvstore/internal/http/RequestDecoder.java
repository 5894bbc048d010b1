package dev.ariadne.kvstore.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Extends Netty's decoder to remember when the current request started and how its request line begins. The format of an error response
 * depends on the request target, but Netty does not report the target if the request line is too long or malformed, or if the headers are
 * incomplete.
 */
final class RequestDecoder extends HttpRequestDecoder {
    /** Long enough for a method, the scheme and host of an absolute target, and the first path segment. */
    private static final int PREFIX_BYTES_MAX = 320;

    /** The first bytes of the current request. The length is 0 between requests. */
    private final byte[] prefix = new byte[PREFIX_BYTES_MAX];

    private int prefixLength;
    private boolean requestLineDecoded;
    private long requestStartNanos;
    private boolean discarding;

    RequestDecoder(ConnectionLimits limits) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.lineBytesMax())
                .setMaxHeaderSize(limits.headersBytesMax())
                .setValidateHeaders(true));
    }

    /** Returns whether a request has started to arrive but is not complete. */
    boolean hasPartialRequest() {
        return prefixLength > 0;
    }

    /** Returns the {@link System#nanoTime} at which the first byte of the partial request was decoded. */
    long requestStartNanos() {
        return requestStartNanos;
    }

    /** Returns the beginning of the partial request's target, or an empty string if no part of a target has arrived. */
    String targetPrefix() {
        String line = new String(prefix, 0, prefixLength, StandardCharsets.ISO_8859_1).split("[\r\n]", 2)[0];
        String[] words = line.split("\\s+", 3);
        return words.length < 2 ? "" : words[1];
    }

    /** Returns whether the partial request's method is HEAD. */
    boolean isHeadRequest() {
        return new String(prefix, 0, prefixLength, StandardCharsets.ISO_8859_1).startsWith("HEAD ");
    }

    /** Discards all further input without decoding it. */
    void discardInput() {
        discarding = true;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> decoded) throws Exception {
        if (discarding) {
            input.skipBytes(input.readableBytes());
            return;
        }
        if (!requestLineDecoded) {
            rememberPrefix(input);
        }
        super.decode(context, input, decoded);
        if (!decoded.isEmpty() && decoded.get(decoded.size() - 1) instanceof LastHttpContent) {
            requestLineDecoded = false;
            prefixLength = 0;
        }
    }

    /**
     * Saves the beginning of the request line. Netty leaves an incomplete request line in the buffer, so the buffer
     * starts with that line, possibly after blank lines.
     */
    private void rememberPrefix(ByteBuf input) {
        int start = input.forEachByte(value -> Byte.toUnsignedInt(value) <= ' ');
        if (start < 0) {
            return;
        }
        if (prefixLength == 0) {
            requestStartNanos = System.nanoTime();
        }
        prefixLength = Math.min(input.writerIndex() - start, PREFIX_BYTES_MAX);
        input.getBytes(start, prefix, 0, prefixLength);
    }

    @Override
    protected HttpMessage createMessage(String[] requestLine) throws Exception {
        requestLineDecoded = true;
        return super.createMessage(requestLine);
    }

    /** Replaces Netty's placeholder method and target, on which the format of the error response depends. */
    @Override
    protected HttpMessage createInvalidMessage() {
        HttpRequest invalid = ((HttpRequest) super.createInvalidMessage()).setUri(targetPrefix());
        return isHeadRequest() ? invalid.setMethod(HttpMethod.HEAD) : invalid;
    }

    /**
     * Rejects the request, because a proxy and this server could disagree on where its body ends (request smuggling).
     */
    @Override
    protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
        throw new IllegalArgumentException("a request must not have both Content-Length and Transfer-Encoding");
    }
}
