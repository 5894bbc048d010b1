package dev.ariadne.scenarios.machines;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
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

    /** Collects the bytes of consecutive messages as they arrive. */
    public static final class Parser {
        private final EmbeddedChannel channel;

        private Parser(HttpObjectDecoder decoder) {
            channel = new EmbeddedChannel(decoder, new HttpObjectAggregator(Integer.MAX_VALUE));
            // The garbage collector frees the buffers of a parser that is abandoned within a message.
            channel.config().setAllocator(new UnpooledByteBufAllocator(false, /* disableLeakDetector= */ true));
        }

        /** The service on {@code Replica} receives its values, which can be large, in the start line. */
        private static HttpDecoderConfig unlimited() {
            return new HttpDecoderConfig()
                    .setMaxInitialLineLength(Integer.MAX_VALUE)
                    .setMaxHeaderSize(Integer.MAX_VALUE);
        }

        public static Parser ofRequests() {
            return new Parser(new HttpRequestDecoder(unlimited()));
        }

        /** @param omitsBodies whether the messages are responses to HEAD */
        static Parser ofResponses(boolean omitsBodies) {
            return new Parser(new HttpResponseDecoder(unlimited()) {
                @Override
                protected boolean isContentAlwaysEmpty(io.netty.handler.codec.http.HttpMessage message) {
                    return omitsBodies || super.isContentAlwaysEmpty(message);
                }
            });
        }

        /** Adds bytes, and returns the next message if it is complete. */
        public @Nullable HttpMessage add(byte[] bytes, int length) {
            channel.writeInbound(Unpooled.copiedBuffer(bytes, 0, length));
            FullHttpMessage message = channel.readInbound();
            if (message == null) {
                return null;
            }
            checkState(message.decoderResult().isSuccess(), "malformed HTTP: %s", message.decoderResult());
            StringBuilder head = new StringBuilder(
                    message instanceof HttpRequest request
                            ? request.method() + " " + request.uri() + " HTTP/1.1" + LINE_END
                            : "HTTP/1.1 " + ((HttpResponse) message).status() + LINE_END);
            message.headers().forEach(header -> head.append(header.getKey() + ": " + header.getValue() + LINE_END));
            return new HttpMessage(head.toString(), Bytes.wrap(ByteBufUtil.getBytes(message.content())));
        }
    }
}
