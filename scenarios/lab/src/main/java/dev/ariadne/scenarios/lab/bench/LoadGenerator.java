package dev.ariadne.scenarios.lab.bench;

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
 * Runs closed-loop clients against a server on a single thread. Each client has its own connection, and waits for the
 * complete response before it sends the next request. Requests are pre-encoded and responses are barely parsed, so that
 * the measurement reflects the server.
 *
 * <p>Not thread-safe.
 */
final class LoadGenerator implements BenchClients {
    /**
     * The result of a run.
     *
     * @param failures the number of error responses, such as HTTP statuses other than 2xx
     * @param latencies the latencies of all responses, in nanoseconds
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

        /** @param percentile from 0 to 100 */
        double millis(double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1e6;
        }
    }

    private final EventLoopGroup loop;
    private final List<Client> clients = new ArrayList<>();
    private final List<byte[]> requests;
    private final SplittableRandom random = new SplittableRandom(1);

    /** The current or most recent run. */
    private Run run = new Run(0, 0);

    /** @param requests encoded HTTP/1.1 requests, from which each client chooses at random */
    LoadGenerator(Address target, int connections, List<byte[]> requests) throws IOException {
        this(target, connections, requests, out -> new Http1Dialect());
    }

    /** @param requests requests encoded for the protocol that {@code opening} starts */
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

    @Override
    public Load run(long nanos) throws IOException {
        return run(nanos, Long.MAX_VALUE);
    }

    /**
     * Runs the clients until the time has passed or the given number of requests has been sent, then waits for the
     * outstanding responses.
     *
     * @throws IOException if a connection breaks, or the server stops responding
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

    /** The state of one run. Only the event loop accesses it, except for {@link #end}. */
    private final class Run {
        final CompletableFuture<Load> end = new CompletableFuture<>();

        private final long nanos;
        private final Histogram latencies = new Histogram(3);
        private final long start = System.nanoTime();
        private long failures;

        /** The number of requests that may still be sent. */
        private long left;

        private int inFlight;

        Run(long nanos, long operations) {
            this.nanos = nanos;
            this.left = operations;
        }

        void begin() {
            // Netty reports no error for a write to a connection that was closed before this run.
            if (!clients.stream().allMatch(client -> client.channel.isActive())) {
                fail(new IOException("the server closed a connection"));
                return;
            }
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
                inFlight++;
                client.send(requests.get(random.nextInt(requests.size())), now);
            } else if (inFlight == 0) {
                double seconds = (now - start) / 1e9;
                end.complete(new Load(latencies.getTotalCount(), failures, seconds, latencies));
            }
        }

        void answered(Client client, boolean failed, long now) {
            inFlight--;
            failures += failed ? 1 : 0;
            latencies.recordValue(now - client.sentAt);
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

        /** A failed write is reported to {@link #exceptionCaught}. */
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
