package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.host.RequestReader.Request;
import dev.ariadne.kvstore.host.RequestReader.Step;
import dev.ariadne.raft.log.Bytes;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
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
 * One client's connection. It has one request under way at a time, so that answers come in the order of the requests, as HTTP demands, and
 * so do their effects; what is sent ahead waits, and when enough waits, nothing more is read. The next request is begun when the answer
 * before it has been taken, so a client that reads slowly holds up itself alone.
 *
 * <p>What cannot be answered within HTTP's rules (malformed, too long, too slow) is refused and the connection closed: not before the
 * client has seen the answer, which it would not if what it still sends met a closed socket; so the rest is read and thrown away for a while.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {
    /** An event: the answer under way is the last. */
    static final Object LAST_ANSWER = new Object();

    private static final long CHECK_MILLIS = 500;

    /** How long a rejected connection waits for its first request, whose target determines the format of the error response. */
    private static final long REJECTION_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** What all connections of a front have in common. */
    static final class Shared {
        private final HttpApi api;
        private final AccessControl access;
        private final HttpLimits limits;
        private final AtomicInteger connections = new AtomicInteger();

        /** In bodies of requests without an answer. */
        private final AtomicLong bodyBytes = new AtomicLong();

        Shared(HttpApi api, AccessControl access, HttpLimits limits) {
            this.api = api;
            this.access = access;
            this.limits = limits;
        }
    }

    /** What the connection is about. */
    private enum Phase {
        /** It waits for a request, or for the rest of one. */
        READING,
        /** The store has a request. */
        WORKING,
        /** The client has to take an answer. */
        WRITING,
        /** The client has been told that this is the end, and whatever it still sends is thrown away. */
        DRAINING
    }

    private final Shared shared;
    private final HttpLimits limits;

    private final RequestDecoder decoder;
    private final RequestReader reader;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private Phase phase = Phase.READING;

    /** When the phase began, by the monotonic clock. */
    private long phaseSince = System.nanoTime();

    /** The error that the first request gets because the connection as a whole is rejected; null if the connection is accepted. */
    private @Nullable HttpAnswer connectionRejection;

    /** The last answer, to who cannot go on; null while all is well. Whatever comes after it is thrown away. */
    private @Nullable HttpAnswer refusal;

    private boolean lastAnswer;

    /** The answer that is being written part by part; null if none is. */
    private @Nullable HttpParts parts;

    private @Nullable ScheduledFuture<?> checks;

    /** Ends when nobody waits any more for the answer under way. */
    private CompletableFuture<Void> gone = new CompletableFuture<>();

    /** @param tls null without it */
    HttpConnection(Shared shared, @Nullable SslHandler tls) {
        this.shared = shared;
        this.limits = shared.limits;
        this.decoder = new RequestDecoder(shared.limits);
        this.reader = new RequestReader(shared.access, shared.limits, shared.bodyBytes, tls);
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
            close(context); // not even a word for so many
        } else if (connections > limits.connectionsMax()) {
            connectionRejection = HttpAnswer.line(503, "too many connections: the limit is " + limits.connectionsMax())
                    .with("Retry-After", "1");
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
        close(context); // the client hung up in the middle of something
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == LAST_ANSWER) {
            lastAnswer = true;
            waiting.clear();
            if (phase == Phase.READING) {
                close(context);
            }
        } else if (event instanceof HttpAnswer objection) {
            connectionRejection = objection;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (refusal == null && message instanceof HttpRequest begun) {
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
        var unused = ask(request)
                .whenComplete((answer, bug) -> context.executor().execute(() -> answer(context, request, answer, bug)));
    }

    private CompletableFuture<HttpAnswer> ask(Request request) {
        try {
            String method = isForHead(request) ? "GET" : request.method();
            return shared.api.answer(method, request.target(), request.body(), request.right(), gone);
        } catch (RuntimeException bug) {
            return CompletableFuture.failedFuture(bug);
        }
    }

    private static boolean isForHead(Request request) {
        return request.method().equals("HEAD");
    }

    private void answer(
            ChannelHandlerContext context, Request request, @Nullable HttpAnswer answer, @Nullable Throwable bug) {
        if (!context.channel().isActive()) {
            if (answer != null && answer.rest() != null) {
                answer.rest().end();
            }
            return;
        }
        reader.release(request);
        HttpAnswer given = HttpApi.inFormOf(
                request.target(), answer == null ? HttpAnswer.line(500, "internal error: " + bug) : answer);
        boolean keepAlive = request.keepAlive() && !lastAnswer;
        turn(Phase.WRITING);
        if (isForHead(request)) {
            if (given.rest() != null) {
                given.rest().end();
            }
            context.writeAndFlush(HttpResponses.head(context.alloc(), given, keepAlive, false))
                    .addListener((ChannelFuture written) -> written(context, written, keepAlive));
        } else if (given.rest() == null) {
            context.writeAndFlush(HttpResponses.whole(context.alloc(), given, keepAlive))
                    .addListener((ChannelFuture written) -> written(context, written, keepAlive));
        } else {
            parts = given.rest();
            var unused = context.write(HttpResponses.head(context.alloc(), given, keepAlive, request.takesChunks()));
            writePart(context, given.rest(), keepAlive, request.takesChunks());
        }
    }

    private void written(ChannelHandlerContext context, ChannelFuture written, boolean keepAlive) {
        if (written.isSuccess() && keepAlive && !lastAnswer) {
            goOn(context);
        } else {
            close(context);
        }
    }

    /** Writes the next part of an answer; the one after it when the client has taken this one. */
    private void writePart(ChannelHandlerContext context, HttpParts rest, boolean keepAlive, boolean chunked) {
        turn(Phase.WRITING);
        if (!rest.hasNext()) {
            parts = null;
            context.writeAndFlush(HttpResponses.part(context.alloc(), Bytes.EMPTY, chunked))
                    .addListener((ChannelFuture written) -> written(context, written, keepAlive));
            return;
        }
        Bytes part = rest.next();
        boolean isChunk = chunked && !part.isEmpty(); // an empty one would be the last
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

    /** Reads no more, and gives this answer after those to the requests before. */
    private void refuse(ChannelHandlerContext context, HttpAnswer answer) {
        refusal = answer;
        decoder.discardInput();
        next(context);
    }

    private void end(ChannelHandlerContext context, HttpAnswer last) {
        turn(Phase.DRAINING);
        context.channel().config().setAutoRead(true);
        context.writeAndFlush(HttpResponses.whole(context.alloc(), last, false))
                .addListener((ChannelFuture written) -> {
                    if (written.isSuccess() && context.channel() instanceof SocketChannel socket) {
                        SslHandler tls = socket.pipeline().get(SslHandler.class);
                        // without a farewell a client must take the answer for cut short (RFC 8446, §6.1)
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

    /** Ends what takes too long. */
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
            HttpAnswer timeout = HttpAnswer.line(408, "the request took too long to arrive");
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
