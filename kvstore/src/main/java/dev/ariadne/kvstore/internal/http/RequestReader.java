package dev.ariadne.kvstore.internal.http;

import com.google.common.collect.Iterators;
import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Assembles complete requests from the decoded pieces of one connection. It rejects a malformed, oversized or
 * unauthorized request as early as possible, so that its body is not buffered. After a rejection, the reader must not
 * be given more input.
 */
final class RequestReader {
    /**
     * A completely received request.
     *
     * @param hidesReason whether the request is a probe for a host name that may belong to a web page
     * @param takesChunks whether the client supports chunked responses. If not, its connection is not kept alive.
     */
    record Request(
            String method,
            String target,
            TagConditions conditions,
            RpcOptions options,
            Bytes body,
            AccessLevel right,
            boolean hidesReason,
            boolean keepAlive,
            boolean takesChunks) {
        Request withoutBody() {
            return new Request(
                    method, target, conditions, options, Bytes.EMPTY, right, hidesReason, keepAlive, takesChunks);
        }
    }

    /** The result of reading one piece: a complete request, an error response, or neither if more input is needed. */
    record Step(@Nullable Request request, @Nullable ApiResponse objection) {
        static final Step FURTHER = new Step(null, null);
    }

    /** Matches the scheme and authority of an absolute-form request target. */
    private static final Pattern ABSOLUTE = Pattern.compile("^[hH][tT][tT][pP][sS]?://[^/?#]+");

    private final AccessControl access;
    private final BrowserGuard browsers;
    private final ConnectionLimits limits;

    /** The total size of the bodies of pending requests on all connections. */
    private final AtomicLong allBodyBytes;

    /** Null without TLS. */
    private final @Nullable SslHandler tls;

    /** The names in the client's certificate; null before the first request. */
    private @Nullable Collection<String> names;

    /** The last {@code Host} header that was accepted. A client repeats it in every request, so it is parsed only once. */
    private @Nullable String acceptedHost;

    /** The request line and headers of the request that is being read; null between requests. */
    private @Nullable HttpRequest head;

    /** The path and query of {@link #head}. */
    private String target = "";

    private TagConditions conditions = TagConditions.NONE;
    private RpcOptions options = RpcOptions.DEFAULT;

    /** The access level of the client that sent {@link #head}. */
    private AccessLevel right = AccessLevel.NOTHING;

    private boolean hidesReason;

    /** The received part of the current body. It is replaced afterwards, so that an idle connection has no buffer. */
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);

    /** This connection's share of {@link #allBodyBytes}. */
    private long bodyBytes;

    RequestReader(ServerSecurity security, ConnectionLimits limits, AtomicLong allBodyBytes, @Nullable SslHandler tls) {
        access = security.access();
        browsers = security.browsers();
        this.limits = limits;
        this.allBodyBytes = allBodyBytes;
        this.tls = tls;
    }

    /** Handles the request line and headers of a new request. */
    Step begin(HttpRequest begun) {
        ApiResponse objection = objection(begun);
        if (objection != null) {
            return refused(begun, objection);
        }
        head = begun;
        return Step.FURTHER;
    }

    /**
     * Returns an error response as JSON if the target is under {@code /v1/}, and unchanged otherwise.
     *
     * @param sentTarget the request target as the client sent it; may be truncated or malformed
     */
    static ApiResponse formatError(String sentTarget, ApiResponse error) {
        return HttpApi.inFormOf(withoutAuthority(sentTarget), error);
    }

    /** Handles a piece of the current request's body. */
    Step add(HttpContent content) {
        HttpRequest begun = head;
        if (begun == null) {
            return Step.FURTHER;
        }
        ByteBuf part = content.content();
        int length = body.size() + part.readableBytes();
        if (content.decoderResult().isFailure()) {
            return refused(begun, objection(content.decoderResult().cause()));
        } else if (length > limits.bodyBytesMax()) {
            return refused(begun, tooLong());
        } else if (!hold(part.readableBytes())) {
            release(body.size());
            body = new ByteArrayOutputStream(0);
            return refused(begun, overloaded());
        } else if (content instanceof LastHttpContent) {
            return complete(begun, part);
        }
        append(part);
        return Step.FURTHER;
    }

    /** Makes the caller responsible for subtracting a request's body from the total, even if the connection closes. */
    void detach(Request started) {
        bodyBytes -= started.body.length();
    }

    /** Stops counting the remaining bodies of this connection, which has closed. */
    void close() {
        release(bodyBytes);
    }

    private static Step refused(HttpRequest begun, ApiResponse objection) {
        return new Step(null, formatError(begun.uri(), objection));
    }

    private @Nullable ApiResponse objection(HttpRequest begun) {
        DecoderResult decoded = begun.decoderResult();
        if (decoded.isFailure()) {
            return objection(decoded.cause());
        } else if (begun.protocolVersion().majorVersion() != 1) {
            return ApiResponse.line(505, "this server supports HTTP/1.1, not " + begun.protocolVersion());
        }
        String asked = target(begun.uri());
        if (asked == null) {
            return ApiResponse.line(400, "the request target must begin with a slash and be valid UTF-8");
        }
        target = asked;
        boolean isOld = isOld(begun);
        int hosts = Iterators.size(begun.headers().valueCharSequenceIterator(HttpHeaderNames.HOST));
        if (hosts > 1 || (hosts == 0 && !isOld)) {
            return ApiResponse.line(400, "a request must have exactly one Host header, not " + hosts); // RFC 9112, §3.2
        } else if (isOld && begun.headers().contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            return ApiResponse.line(400, "HTTP/1.0 does not support Transfer-Encoding"); // RFC 9112, §6.1
        }
        ApiResponse denial = denial(begun);
        long length = HttpUtil.getContentLength(begun, 0L);
        if (denial != null) {
            return denial;
        } else if (length > limits.bodyBytesMax()) {
            return tooLong();
        } else if (begun.headers().contains(HttpHeaderNames.EXPECT) && !HttpUtil.is100ContinueExpected(begun)) {
            return ApiResponse.line(417, "the only supported Expect value is 100-continue");
        } else if (length > 0 && allBodyBytes.get() + length > limits.bodiesBytesMax()) {
            return overloaded();
        }
        try {
            conditions = TagConditions.of(begun.headers());
            options = RpcOptions.parse(begun.headers().get(RpcOptions.HEADER));
        } catch (IllegalArgumentException e) {
            return ApiResponse.line(400, String.valueOf(e.getMessage()));
        }
        return UnsupportedHeaders.objection(begun);
    }

    /**
     * Returns the error response for an unauthorized request, or null if it is permitted. This runs before any of the
     * body is buffered.
     */
    private @Nullable ApiResponse denial(HttpRequest begun) {
        String authorization = begun.headers().get(HttpHeaderNames.AUTHORIZATION);
        right = access.right(authorization, names());
        ApiResponse denial = access.objection(begun.method().name(), target, authorization, right);
        return denial == null ? objectionToBrowser(begun, authorization) : denial;
    }

    /** A web page does not know a token, so a client with a token may use any host name, such as that of a proxy. */
    private @Nullable ApiResponse objectionToBrowser(HttpRequest begun, @Nullable String authorization) {
        HttpHeaders headers = begun.headers();
        String host = headers.get(HttpHeaderNames.HOST);
        hidesReason = false;
        if (host != null && !host.equals(acceptedHost) && !access.hasValidToken(authorization)) {
            ApiResponse objection = browsers.objectionToHost(host);
            if (objection == null) {
                acceptedHost = host;
            } else if (OperationsApi.isProbe(begun.method().name(), path())) {
                hidesReason = true;
            } else {
                return objection;
            }
        }
        // A page learns nothing from a frame with the metrics, so an operator may open them in any browser.
        ApiResponse unknown = BrowserGuard.objectionToUnknownSite(headers, tls != null);
        return unknown == null || OperationsApi.has(path()) || access.hasValidToken(authorization)
                ? BrowserGuard.objectionToSite(headers, tls != null)
                : unknown;
    }

    private String path() {
        return target.indexOf('?') < 0 ? target : target.substring(0, target.indexOf('?'));
    }

    /**
     * Returns the names in the client's certificate, if it presented one. They are cached for the lifetime of the
     * connection.
     */
    private Collection<String> names() {
        Collection<String> known = names;
        if (known == null) {
            try {
                known = tls == null ? List.of() : Wire.names(tls.engine().getSession());
            } catch (SSLPeerUnverifiedException none) {
                known = List.of();
            }
            names = known;
        }
        return known;
    }

    private ApiResponse objection(Throwable malformed) {
        if (malformed instanceof TooLongHttpLineException) {
            return ApiResponse.line(414, "the request line exceeds " + limits.lineBytesMax() + " bytes");
        } else if (malformed instanceof TooLongHttpHeaderException) {
            return ApiResponse.line(431, "the headers exceed " + limits.headersBytesMax() + " bytes");
        } else if (malformed instanceof TooLongFrameException) {
            return ApiResponse.line(400, "a part of the request is too long");
        }
        return ApiResponse.line(400, "malformed HTTP/1.1 request: " + firstLine(malformed));
    }

    private static String firstLine(Throwable malformed) {
        return String.valueOf(malformed.getMessage()).lines().findFirst().orElse("cannot parse it");
    }

    private ApiResponse tooLong() {
        return ApiResponse.line(413, "the body exceeds " + limits.bodyBytesMax() + " bytes");
    }

    private static ApiResponse overloaded() {
        return ApiResponse.unavailable("nothing was done: the total size of pending request bodies is at its limit");
    }

    private boolean hold(long bytes) {
        bodyBytes += bytes;
        if (bytes > 0 && allBodyBytes.addAndGet(bytes) > limits.bodiesBytesMax()) {
            release(bytes);
            return false;
        }
        return true;
    }

    private void release(long bytes) {
        bodyBytes -= bytes;
        allBodyBytes.addAndGet(-bytes);
    }

    private void append(ByteBuf part) {
        byte[] bytes = ByteBufUtil.getBytes(part);
        body.write(bytes, 0, bytes.length);
    }

    private Step complete(HttpRequest begun, ByteBuf last) {
        byte[] whole;
        if (body.size() == 0) {
            whole = ByteBufUtil.getBytes(last);
        } else {
            append(last);
            whole = body.toByteArray();
            body = new ByteArrayOutputStream(0);
        }
        head = null;
        boolean keepAlive = !isOld(begun) && HttpUtil.isKeepAlive(begun);
        return new Step(
                new Request(
                        begun.method().name(),
                        target,
                        conditions,
                        options,
                        Bytes.wrap(whole),
                        right,
                        hidesReason,
                        keepAlive,
                        !isOld(begun)),
                null);
    }

    /**
     * Returns whether the request is HTTP/1.0. For that version, the server supports only one request per connection.
     */
    private static boolean isOld(HttpRequest begun) {
        return !begun.protocolVersion().equals(HttpVersion.HTTP_1_1);
    }

    /**
     * Returns the path and query as they were sent, or null if the target is invalid. A client that treats this node as
     * a proxy also sends the scheme and host (RFC 9112, §3.2.2), which are removed. Netty decodes each byte as one
     * character, so the target is decoded again as UTF-8.
     */
    private static @Nullable String target(String sent) {
        String uri = withoutAuthority(sent);
        if (uri.isEmpty() || uri.startsWith("?")) {
            uri = "/" + uri;
        }
        if (!uri.startsWith("/") || sent.isEmpty()) {
            return null;
        }
        if (isAscii(uri)) {
            return uri;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(uri.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    private static String withoutAuthority(String sent) {
        return sent.startsWith("/") ? sent : ABSOLUTE.matcher(sent).replaceFirst("");
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }
}
