package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.internal.http.RequestReader.Request;
import dev.ariadne.kvstore.internal.http.RequestReader.Step;
import dev.ariadne.raft.log.Bytes;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Handles one client connection. It executes one request at a time, so requests take effect in order. The responses are
 * also in request order, as HTTP requires. Pipelined requests are queued, and reading pauses when the queue is full.
 * The next request starts only after the previous response has been written, so a slow reader delays only itself.
 *
 * <p>A request that is malformed, too large or too slow gets an error response, and the connection is then closed.
 * Before closing, the handler discards further input for a while. Otherwise that input would cause a TCP reset, and the
 * client might never see the response.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {
    /** A pipeline event that closes the connection after the current response. */
    static final Object LAST_ANSWER = new Object();

    private static final long CHECK_MILLIS = 500;

    /** How long a rejected connection waits for its first request, whose target determines the format of the error response. */
    private static final long REJECTION_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int SMALL_RESPONSE_BYTES = 16 << 10;

    /** The ratio of the size limits for unread responses and for request bodies. Responses wait outside the heap. */
    private static final int RESPONSES_PER_BODIES = 4;

    /** The state that all connections of one {@link ApiServer} share. */
    static final class Shared {
        private final HttpApi api;
        private final ServerSecurity security;
        private final ConnectionLimits limits;
        private final AtomicInteger connections = new AtomicInteger();

        /** The total size of the bodies of all pending requests. */
        private final AtomicLong bodyBytes = new AtomicLong();

        /** The total size of the large responses that are being written. */
        private final AtomicLong responseBytes = new AtomicLong();

        Shared(HttpApi api, ServerSecurity security, ConnectionLimits limits) {
            this.api = api;
            this.security = security;
            this.limits = limits;
        }
    }

    private enum Phase {
        /** Waiting for a request, or for the rest of one. */
        READING,
        /** The store is executing a request. */
        WORKING,
        /** Waiting for the client to read a response. */
        WRITING,
        /** The final error response is being sent, and further input is discarded. */
        DRAINING
    }

    private final Shared shared;
    private final ConnectionLimits limits;

    private final RequestDecoder decoder;
    private final RequestReader reader;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private Phase phase = Phase.READING;

    /** The {@link System#nanoTime} at which the current phase started. */
    private long phaseSince = System.nanoTime();

    /**
     * If the connection as a whole is rejected, this is the error response to its first request. It is null if the
     * connection is accepted.
     */
    private @Nullable ApiResponse connectionRejection;

    /**
     * The error response that will end the connection, or null if there is none. Once it is set, input is discarded.
     */
    private @Nullable ApiResponse refusal;

    /** Whether the request that is being read, or has been rejected, has the method HEAD. Its error has no body. */
    private boolean isReadingHeadRequest;

    private boolean lastAnswer;

    /** The remaining parts of the response that is being streamed, or null if there is none. */
    private @Nullable HttpParts parts;

    private @Nullable ScheduledFuture<?> checks;

    /** Completes if the client disconnects before it gets the current response. */
    private CompletableFuture<Void> gone = new CompletableFuture<>();

    /** @param tls null for plain HTTP */
    HttpConnection(Shared shared, @Nullable SslHandler tls) {
        this.shared = shared;
        this.limits = shared.limits;
        this.decoder = new RequestDecoder(shared.limits);
        this.reader = new RequestReader(shared.security, shared.limits, shared.bodyBytes, tls);
    }

    /** Returns the handler that must precede this one in the pipeline. */
    RequestDecoder decoder() {
        return decoder;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        checks = context.executor()
                .scheduleWithFixedDelay(() -> check(context), CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        int connections = shared.connections.incrementAndGet();
        if (connections > 2 * limits.connectionsMax()) {
            close(context); // far over the limit: do not spend resources on a response
        } else if (connections > limits.connectionsMax()) {
            connectionRejection =
                    ApiResponse.unavailable("too many connections: the limit is " + limits.connectionsMax());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        shared.connections.decrementAndGet();
        reader.close();
        waiting.clear();
        gone.complete(null);
        if (parts != null) {
            parts.end();
        }
        if (checks != null) {
            checks.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
        close(context); // usually, the client has disconnected abruptly
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == LAST_ANSWER) {
            lastAnswer = true;
            waiting.clear();
            if (phase == Phase.READING) {
                close(context);
            }
        } else if (event instanceof ApiResponse objection) {
            connectionRejection = objection;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (refusal == null && message instanceof HttpRequest begun) {
                isReadingHeadRequest = begun.method().equals(HttpMethod.HEAD);
                if (connectionRejection != null) {
                    refuse(context, RequestReader.formatError(begun.uri(), connectionRejection));
                    return;
                }
                take(context, reader.begin(begun));
                if (refusal == null && HttpUtil.is100ContinueExpected(begun)) {
                    var unused = context.writeAndFlush(HttpResponses.goAhead(context.alloc()));
                }
            }
            if (refusal == null && message instanceof HttpContent content) {
                take(context, reader.add(content));
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void take(ChannelHandlerContext context, Step step) {
        if (step.objection() != null) {
            refuse(context, step.objection());
        } else if (step.request() != null) {
            isReadingHeadRequest = false;
            waiting.add(step.request());
            if (waiting.size() >= limits.pipelinedMax()) {
                context.channel().config().setAutoRead(false);
            }
            next(context);
        }
    }

    private void next(ChannelHandlerContext context) {
        if (phase != Phase.READING) {
            return;
        }
        Request request = waiting.poll();
        if (request == null) {
            if (refusal != null) {
                end(context, refusal);
            }
            return;
        }
        turn(Phase.WORKING);
        gone = new CompletableFuture<>();
        reader.detach(request);
        int bodyBytes = request.body().length();
        Request head = request.withoutBody();
        var unused = ask(request).whenComplete((answer, bug) -> {
            shared.bodyBytes.addAndGet(-bodyBytes);
            if (answer != null && isLarge(answer) && context.executor().inEventLoop()) {
                answer(
                        context, head, answer,
                        bug); // otherwise the responses of a whole round would pile up in the heap
            } else {
                context.executor().execute(() -> answer(context, head, answer, bug));
            }
        });
    }

    private static boolean isLarge(ApiResponse response) {
        return response.body().length() > SMALL_RESPONSE_BYTES;
    }

    private CompletableFuture<ApiResponse> ask(Request request) {
        try {
            String method = isForHead(request) ? "GET" : request.method();
            return shared.api.answer(
                    method,
                    request.target(),
                    request.conditions(),
                    request.options(),
                    request.body(),
                    request.right(),
                    gone);
        } catch (RuntimeException bug) {
            return CompletableFuture.failedFuture(bug);
        }
    }

    private static boolean isForHead(Request request) {
        return request.method().equals("HEAD");
    }

    private void answer(
            ChannelHandlerContext context, Request request, @Nullable ApiResponse answer, @Nullable Throwable bug) {
        if (!context.channel().isActive()) {
            if (answer != null && answer.rest() != null) {
                answer.rest().end();
            }
            return;
        }
        ApiResponse whole = answer == null ? ApiResponse.line(500, "internal error: " + bug) : answer;
        ApiResponse given =
                request.hidesReason() ? BrowserGuard.withoutReason(whole) : HttpApi.inFormOf(request.target(), whole);
        boolean keepAlive = request.keepAlive() && !lastAnswer;
        turn(Phase.WRITING);
        if (isForHead(request)) {
            if (given.rest() != null) {
                given.rest().end();
            }
            context.writeAndFlush(HttpResponses.head(context.alloc(), given, keepAlive, false))
                    .addListener((ChannelFuture written) -> written(context, written, keepAlive));
        } else if (given.rest() == null) {
            writeWhole(context, request, given, keepAlive);
        } else {
            parts = given.rest();
            var unused = context.write(HttpResponses.head(context.alloc(), given, keepAlive, request.takesChunks()));
            writePart(context, given.rest(), keepAlive, request.takesChunks());
        }
    }

    /** Writes a response, or an error if the response is large and clients have left too many large responses unread. */
    private void writeWhole(ChannelHandlerContext context, Request request, ApiResponse response, boolean keepAlive) {
        int bytes = isLarge(response) ? response.body().length() : 0;
        if (bytes > 0 && shared.responseBytes.get() / RESPONSES_PER_BODIES > limits.bodiesBytesMax()) {
            String reason = "the total size of unread responses is at its limit; retry later";
            ApiResponse error =
                    request.method().equals("GET") ? ApiResponse.unavailable(reason) : ApiResponse.line(504, reason);
            writeWhole(context, request, HttpApi.inFormOf(request.target(), error), keepAlive);
            return;
        }
        ChannelFuture write = context.writeAndFlush(HttpResponses.whole(context.alloc(), response, keepAlive));
        shared.responseBytes.addAndGet(bytes);
        write.addListener((ChannelFuture written) -> {
            shared.responseBytes.addAndGet(-bytes);
            written(context, written, keepAlive);
        });
    }

    private void written(ChannelHandlerContext context, ChannelFuture written, boolean keepAlive) {
        if (written.isSuccess() && keepAlive && !lastAnswer) {
            goOn(context);
        } else {
            close(context);
        }
    }

    /**
     * Writes the next part of a streamed response, and continues with the following part once the write has completed.
     */
    private void writePart(ChannelHandlerContext context, HttpParts rest, boolean keepAlive, boolean chunked) {
        turn(Phase.WRITING);
        if (!rest.hasNext()) {
            parts = null;
            context.writeAndFlush(HttpResponses.part(context.alloc(), Bytes.EMPTY, chunked))
                    .addListener((ChannelFuture written) -> written(context, written, keepAlive));
            return;
        }
        Bytes part = rest.next();
        boolean isChunk = chunked && !part.isEmpty(); // an empty chunk would end the body
        context.writeAndFlush(HttpResponses.part(context.alloc(), part, isChunk))
                .addListener((ChannelFuture written) -> {
                    if (written.isSuccess()) {
                        writePart(context, rest, keepAlive, chunked);
                    } else {
                        close(context);
                    }
                });
    }

    private void goOn(ChannelHandlerContext context) {
        turn(Phase.READING);
        if (!context.channel().config().isAutoRead() && waiting.size() < limits.pipelinedMax()) {
            context.channel().config().setAutoRead(true);
        }
        next(context);
    }

    /** Stops reading requests, and sends the error after the responses to all earlier requests. */
    private void refuse(ChannelHandlerContext context, ApiResponse answer) {
        refusal = answer;
        isReadingHeadRequest |= decoder.isHeadRequest();
        decoder.discardInput();
        next(context);
    }

    private void end(ChannelHandlerContext context, ApiResponse last) {
        turn(Phase.DRAINING);
        context.channel().config().setAutoRead(true);
        context.writeAndFlush(
                        isReadingHeadRequest
                                ? HttpResponses.head(context.alloc(), last, false, false)
                                : HttpResponses.whole(context.alloc(), last, false))
                .addListener((ChannelFuture written) -> {
                    if (written.isSuccess() && context.channel() instanceof SocketChannel socket) {
                        SslHandler tls = socket.pipeline().get(SslHandler.class);
                        // Without a close_notify alert, the client must treat the response as truncated (RFC 8446,
                        // §6.1).
                        ChannelFuture farewell = tls == null ? written : tls.closeOutbound();
                        farewell.addListener(
                                said -> socket.shutdownOutput().addListener(ChannelFutureListener.CLOSE_ON_FAILURE));
                    } else {
                        close(context);
                    }
                });
    }

    private void turn(Phase next) {
        phase = next;
        phaseSince = System.nanoTime();
    }

    /** Enforces the timeout of the current phase. */
    private void check(ChannelHandlerContext context) {
        long now = System.nanoTime();
        switch (phase) {
            case READING -> checkReading(context, now);
            case WORKING -> {}
            case WRITING -> closeIf(context, now - phaseSince > limits.answerNanos());
            case DRAINING -> closeIf(context, now - phaseSince > DRAIN_NANOS);
        }
    }

    private void checkReading(ChannelHandlerContext context, long now) {
        long readingNanos = now - phaseSince;
        if (connectionRejection != null) {
            if (readingNanos > REJECTION_WAIT_NANOS) {
                refuse(context, RequestReader.formatError(decoder.targetPrefix(), connectionRejection));
            }
        } else if (!decoder.hasPartialRequest()) {
            closeIf(context, readingNanos > limits.idleNanos());
        } else if (Math.min(readingNanos, now - decoder.requestStartNanos()) > limits.requestNanos()) {
            // The time that the server spent on earlier requests does not count against a pipelined request.
            ApiResponse timeout = ApiResponse.line(408, "the request took too long to arrive");
            refuse(context, RequestReader.formatError(decoder.targetPrefix(), timeout));
        }
    }

    private static void closeIf(ChannelHandlerContext context, boolean isLate) {
        if (isLate) {
            close(context);
        }
    }

    private static void close(ChannelHandlerContext context) {
        var unused = context.close();
    }
}
