package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.internal.http.ConnectionLimits;
import dev.ariadne.raft.host.OpenFiles;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Limits on the resources that HTTP clients can use on a node.
 *
 * @param connectionsMax the maximum number of open connections. A further connection gets 503 and is closed.
 * @param lineBytesMax the maximum size of a request line. It should fit the longest percent-encoded key and an expected
 *     value of moderate size.
 * @param headersBytesMax the maximum total size of a request's headers
 * @param bodyBytesMax the maximum size of one request body
 * @param bodiesBytesMax the maximum total size of the bodies of all pending requests, including partially received ones. Large responses that clients have not read yet may take four times this size.
 * @param pipelinedMax the maximum number of requests to read ahead on a connection while one request is executing
 * @param operationsMax the maximum number of concurrent client operations. The same limit applies separately to
 *     concurrent requests from other nodes. Further requests are rejected immediately, which keeps the latency of the
 *     accepted ones low.
 * @param watchesMax the maximum number of concurrent watches
 * @param requestNanos how long a client may take to send a request, from its first byte
 * @param answerNanos how long a client may take to read a response
 * @param idleNanos how long a connection may be idle
 */
public record HttpLimits(
        int connectionsMax,
        int lineBytesMax,
        int headersBytesMax,
        int bodyBytesMax,
        long bodiesBytesMax,
        int pipelinedMax,
        int operationsMax,
        int watchesMax,
        long requestNanos,
        long answerNanos,
        long idleNanos) {
    /** The default limits. The body limit fits an encoded compare-and-set with the longest key and values. */
    public static final HttpLimits DEFAULT = new HttpLimits(
            OpenFiles.share(4, 4096), // as many more may be open while they are being rejected
            64 << 10,
            16 << 10,
            2 * KvOperation.VALUE_BYTES_MAX + KvOperation.KEY_BYTES_MAX + 1024,
            HeapBudget.ofThisJvm().bodiesBytes(),
            16,
            1024,
            256,
            Duration.ofSeconds(10).toNanos(),
            Duration.ofSeconds(30).toNanos(),
            Duration.ofMinutes(2).toNanos());

    public HttpLimits {
        requirePositive("the connection limit", connectionsMax);
        requirePositive("the request line size limit", lineBytesMax);
        requirePositive("the header size limit", headersBytesMax);
        requirePositive("the body size limit", bodyBytesMax);
        requirePositive("the limit on pipelined requests", pipelinedMax);
        requirePositive("the limit on concurrent operations", operationsMax);
        requirePositive("the limit on concurrent watches", watchesMax);
        requirePositive("the request timeout", requestNanos);
        requirePositive("the response timeout", answerNanos);
        requirePositive("the idle timeout", idleNanos);
        checkArgument(
                bodiesBytesMax >= bodyBytesMax,
                "the size limit for all bodies (%s bytes) must not be less than the limit for one body (%s bytes)",
                bodiesBytesMax,
                bodyBytesMax);
    }

    /** Returns the limits that the HTTP server enforces itself. */
    @Internal
    public ConnectionLimits forConnections() {
        return new ConnectionLimits(
                connectionsMax,
                lineBytesMax,
                headersBytesMax,
                bodyBytesMax,
                bodiesBytesMax,
                pipelinedMax,
                requestNanos,
                answerNanos,
                idleNanos);
    }

    private static void requirePositive(String name, long value) {
        checkArgument(value > 0, "%s must be positive, not %s", name, value);
    }
}
