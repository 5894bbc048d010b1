package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** The program of a {@link Bridge}'s machine. It copies bytes between simulated sockets and the real server. */
final class Relay {
    /** The delay between a request and its response. It allows a fault to occur between a commit and its acknowledgement. */
    private static final long SERVICE_NANOS = 100_000;

    private static final int BACKLOG = 512;

    private final Bridge<?> bridge;
    private final Selector selector = Selector.open();
    private final List<Link> links = new ArrayList<>();
    private final ByteBuffer input = ByteBuffer.allocate(1 << 16);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean mustStop;

    private Relay(Bridge<?> bridge) throws IOException {
        this.bridge = bridge;
    }

    /** @param arguments the key of the bridge */
    public static void main(String[] arguments) throws IOException {
        new Relay(Bridge.find(arguments[0])).run();
    }

    private void run() throws IOException {
        Guest waker = startWaker();
        bridge.step(() -> bridge.attach(waker::unpark));
        Runtime.getRuntime().addShutdownHook(new Thread(this::awaitStop, "shutdown"));
        ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(bridge.port()), BACKLOG);
        SelectionKey accepts = listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        while (!mustStop) {
            select();
            bridge.step(bridge.server()::runTimers);
            if (selector.selectedKeys().contains(accepts)) {
                for (SocketChannel channel; (channel = listener.accept()) != null; ) {
                    links.add(new Link(channel));
                }
            }
            for (Link link : links) {
                if (selector.selectedKeys().contains(link.key)) {
                    link.receive();
                }
            }
            selector.selectedKeys().clear();
            respond();
        }
        listener.close();
        bridge.step(bridge::stop);
        respond();
        stopped.countDown();
    }

    /** The test's thread cannot wake a simulated selector directly. It can, however, unpark a simulated thread that then wakes the selector. */
    private Guest startWaker() {
        Thread waker = new Thread(
                () -> {
                    while (!mustStop) {
                        LockSupport.park();
                        selector.wakeup();
                    }
                },
                "waker");
        waker.setDaemon(true);
        waker.start();
        return Objects.requireNonNull(Guest.of(waker));
    }

    private void awaitStop() {
        mustStop = true;
        selector.wakeup();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void select() throws IOException {
        bridge.step(() -> {}); // reads the clock
        long deadline = SimThread.simulate(bridge::deadline);
        if (links.stream().anyMatch(Link::hasNews)) {
            selector.selectNow();
        } else if (deadline == RealServer.NEVER) {
            selector.select();
        } else {
            selector.select(Math.max(1, (deadline - bridge.monotonicMicros() + 999) / 1_000));
        }
    }

    private void respond() throws IOException {
        if (links.stream().anyMatch(Link::hasNews)) {
            LockSupport.parkNanos(SERVICE_NANOS);
        }
        for (Link link : links) {
            link.send();
        }
        links.removeIf(link -> !link.channel.isOpen());
    }

    /** One accepted connection. */
    private final class Link {
        final SocketChannel channel;
        final SelectionKey key;
        final RelayedConnection client;
        RealServer.@Nullable Session session;

        /** Whether the socket's buffer was full at the last write. */
        boolean isCongested;

        /** Whether the client has ended its stream. It may still read. */
        boolean hasHungUp;

        Link(SocketChannel channel) throws IOException {
            this.channel = channel;
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            key = channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
            InetSocketAddress local = (InetSocketAddress) channel.getLocalAddress();
            client = bridge.connection(new ClientConnection.Addresses(remote, local));
            bridge.step(() -> session = bridge.server().accept(client));
            applyKeepAlive();
        }

        void applyKeepAlive() throws IOException {
            RelayedConnection.KeepAlive keepAlive = client.keepAlive;
            client.keepAlive = null;
            if (keepAlive != null) {
                channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, keepAlive.idleSeconds());
                channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, keepAlive.intervalSeconds());
                channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, keepAlive.probes());
                channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            }
        }

        boolean hasNews() {
            return client.isReset || (!isCongested && (!client.isOpen() || !client.output.isEmpty()));
        }

        void receive() {
            int count;
            try {
                count = channel.read(input.clear());
            } catch (IOException e) {
                count = -1;
                client.output.clear();
            }
            if (count < 0) {
                hangUp();
            } else if (count > 0 && client.isOpen()) {
                byte[] data = Arrays.copyOf(input.array(), count);
                bridge.step(() -> Objects.requireNonNull(session).receive(data));
            }
        }

        void hangUp() {
            hasHungUp = true;
            if (client.isOpen()) {
                client.close();
                bridge.step(() -> Objects.requireNonNull(session).hangUp());
            }
        }

        void send() throws IOException {
            try {
                applyKeepAlive();
                while (!client.output.isEmpty() && channel.write(client.output.element()) > 0) {
                    client.output.removeIf(buffer -> !buffer.hasRemaining());
                }
            } catch (IOException e) {
                client.output.clear();
                hangUp();
            }
            isCongested = !client.output.isEmpty();
            if (!client.isOpen() && !isCongested) {
                if (client.isReset) {
                    channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                }
                channel.close();
            } else {
                key.interestOps((hasHungUp ? 0 : SelectionKey.OP_READ) | (isCongested ? SelectionKey.OP_WRITE : 0));
            }
        }
    }
}
