package dev.ariadne.scenarios.live;

import dev.ariadne.raft.host.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Closed-loop clients of a server on one thread: each has a connection of its own, sends a request, waits for the whole answer, and sends
 * the next. Requests are written as they were encoded beforehand, and of answers little is read, so that what is measured is the server.
 *
 * <p>Not thread-safe.
 */
final class LoadGenerator implements BenchClients {
    /**
     * What some clients saw.
     *
     * @param failures answers that say so, or were not 2xx
     * @param latencies in nanoseconds, of all answers
     */
    record Load(long operations, long failures, double seconds, Histogram latencies) {
        double perSecond() {
            return operations / seconds;
        }

        Load plus(Load other) {
            Histogram both = latencies.copy();
            both.add(other.latencies);
            return new Load(operations + other.operations, failures + other.failures, seconds + other.seconds, both);
        }

        /** @param percentile 0 to 100 */
        double millis(double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1e6;
        }
    }

    /** Is told of each answer, on the thread of the clients. */
    interface Listener {
        void answered(long nanoTime, long latencyNanos);
    }

    private final EventLoopGroup loop;
    private final List<Client> clients = new ArrayList<>();
    private final List<byte[]> requests;
    private final SplittableRandom random = new SplittableRandom(1);
    private Listener listener = (nanoTime, latency) -> {};

    /** The present run, or the last one. */
    private Run run = new Run(0, 0);

    /** @param requests of HTTP/1.1, of which each client sends one after the other, drawn at random */
    LoadGenerator(Address target, int connections, List<byte[]> requests) throws IOException {
        this(target, connections, requests, out -> new Http1Dialect());
    }

    /** @param requests in a dialect */
    LoadGenerator(Address target, int connections, List<byte[]> requests, Dialect.Opening opening) throws IOException {
        this.requests = requests;
        boolean ring = IoUring.isAvailable();
        loop = new MultiThreadIoEventLoopGroup(1, ring ? IoUringIoHandler.newFactory() : NioIoHandler.newFactory());
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(ring ? IoUringSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.AUTO_READ, false);
        for (int i = 0; i < connections; i++) {
            ChannelFuture connected = bootstrap
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(target.resolve())
                    .awaitUninterruptibly();
            if (!connected.isSuccess()) {
                close();
                throw new IOException(
                        "cannot connect to " + target + ": " + connected.cause().getMessage(), connected.cause());
            }
            Client client = new Client(connected.channel(), opening);
            client.channel.pipeline().addLast(new ReadTimeoutHandler(SILENCE_SECONDS_MAX), client);
            client.channel.config().setAutoRead(true);
            clients.add(client);
        }
    }

    void setListener(Listener heard) {
        listener = heard;
    }

    @Override
    public Load run(long nanos) throws IOException {
        return run(nanos, Long.MAX_VALUE);
    }

    /**
     * Lets all clients work until so much time has passed or so many requests were sent, and their last answers are there.
     *
     * @throws IOException if a connection breaks, or all is silent for long
     */
    Load run(long nanos, long operations) throws IOException {
        Run next = new Run(nanos, operations);
        loop.execute(() -> {
            run = next;
            next.begin();
        });
        try {
            return next.end.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException reason) {
                throw reason;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        clients.forEach(client -> client.channel.close().awaitUninterruptibly());
        loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    /** For the loop alone, but for {@link #end}. */
    private final class Run {
        final CompletableFuture<Load> end = new CompletableFuture<>();

        private final long nanos;
        private final Histogram latencies = new Histogram(3);
        private final long start = System.nanoTime();
        private long failures;

        /** Requests that may still be sent. */
        private long left;

        private int underWay;

        Run(long nanos, long operations) {
            this.nanos = nanos;
            this.left = operations;
        }

        void begin() {
            for (Client client : clients) {
                sendNext(client, System.nanoTime());
            }
        }

        void fail(IOException reason) {
            end.completeExceptionally(reason);
        }

        private void sendNext(Client client, long now) {
            if (left > 0) {
                left--;
                underWay++;
                client.send(requests.get(random.nextInt(requests.size())), now);
            } else if (underWay == 0) {
                double seconds = (now - start) / 1e9;
                end.complete(new Load(latencies.getTotalCount(), failures, seconds, latencies));
            }
        }

        void answered(Client client, boolean failed, long now) {
            underWay--;
            failures += failed ? 1 : 0;
            latencies.recordValue(now - client.sentAt);
            listener.answered(now, now - client.sentAt);
            if (now - start >= nanos) {
                left = 0;
            }
            sendNext(client, now);
        }
    }

    private final class Client extends SimpleChannelInboundHandler<ByteBuf> {
        private final Channel channel;
        private final Dialect dialect;
        private long sentAt;

        Client(Channel channel, Dialect.Opening opening) {
            this.channel = channel;
            this.dialect = opening.on(bytes -> write(Unpooled.wrappedBuffer(bytes)));
        }

        void send(byte[] request, long now) {
            sentAt = now;
            ByteBuf copy = channel.alloc().directBuffer(request.length).writeBytes(request);
            dialect.prepare(copy.internalNioBuffer(0, request.length));
            write(copy);
        }

        /** If that fails, {@link #exceptionCaught} is told. */
        private void write(ByteBuf bytes) {
            var unused = channel.writeAndFlush(bytes, channel.voidPromise());
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf arrived) throws IOException {
            Dialect.Answer answer = dialect.read(arrived.nioBuffer());
            if (answer != Dialect.Answer.UNDER_WAY) {
                run.answered(this, answer == Dialect.Answer.FAILED, System.nanoTime());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            run.fail(new IOException("the server closed a connection"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
            run.fail(
                    broken instanceof ReadTimeoutException
                            ? new IOException("no response within " + SILENCE_SECONDS_MAX + " s", broken)
                            : new IOException("a connection broke: " + broken.getMessage(), broken));
        }
    }
}
