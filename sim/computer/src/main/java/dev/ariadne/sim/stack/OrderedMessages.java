package dev.ariadne.sim.stack;

import dev.ariadne.sim.network.Receiver;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import java.net.BindException;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Ordered, at-most-once messaging over TCP for programs that are written against {@link Host}. Use {@link #send} instead of {@link Host#send},
 * and return this object from the boot method:
 *
 * <pre>{@code
 * Program echo = host -> {
 *     OrderedMessages messages = new OrderedMessages(host);
 *     messages.receiveWith((from, message) -> messages.send(from, message));
 *     return messages;
 * };
 * }</pre>
 *
 * <p>Each sender has its own connection to each receiver. The first message opens the connection, and the first message after a failure
 * reopens it. A connection fails if either side crashes or does not respond for ten seconds, or if the network resets it. The most recent
 * messages may then be lost, and the sender is notified through {@link Receiver#disconnected}. Messages from the old connection are never
 * delivered after messages from the new one.
 */
public final class OrderedMessages implements Booted {
    private static final int PORT = 1;
    private static final long PATIENCE_NANOS = 10_000_000_000L;
    private static final StackSettings SETTINGS =
            StackSettings.USUAL.withPatience(500_000_000, PATIENCE_NANOS, PATIENCE_NANOS);

    private final NetworkStack stack;
    private final TcpListener listener;
    private final Map<Integer, MessageWriter> writers = new TreeMap<>();

    /** The reader of each peer's newest connection. */
    private final Map<Integer, MessageReader> readers = new TreeMap<>();

    private Receiver receiver = (from, message) -> {};

    /** The number of connections that this incarnation has opened. */
    private int opened;

    public OrderedMessages(Host host) throws BindException {
        stack = new NetworkStack(host, SETTINGS);
        listener = stack.bind(PORT).listen(Integer.MAX_VALUE);
        listener.onChange(this::accept);
    }

    /** Sets the receiver of all later messages. */
    public void receiveWith(Receiver takes) {
        receiver = takes;
    }

    /** Sends a message after all earlier messages to the same peer. The message is queued while the peer's receive buffer is full. */
    public void send(int to, byte[] message) {
        MessageWriter writer = writers.get(to);
        if (writer == null) {
            writer = open(to);
            writers.put(to, writer);
        }
        writer.write(message);
    }

    private MessageWriter open(int to) {
        try {
            long name = ((long) stack.starts() << Integer.SIZE) + ++opened;
            return new MessageWriter(stack.connect(new HostPort(to, PORT)), name, () -> broken(to));
        } catch (BindException e) {
            throw new AssertionError("no port is left for " + to, e);
        }
    }

    private void broken(int peer) {
        writers.remove(peer);
        receiver.disconnected(peer);
    }

    private void accept() {
        TcpConnection connection = listener.accept();
        if (connection != null) {
            new MessageReader(connection, this::isLast, (from, message) -> receiver.receive(from, message)).goOn();
        }
    }

    /**
     * Returns whether a connection is the peer's newest. If it is, this method also stops the previous reader, so that old messages cannot
     * follow new ones.
     */
    private boolean isLast(int peer, MessageReader reader) {
        MessageReader before = readers.get(peer);
        if (before != null && before.name() > reader.name()) {
            return false;
        }
        if (before != null) {
            before.stop();
        }
        readers.put(peer, reader);
        return true;
    }

    @Override
    public void receive(int from, byte[] message) {
        stack.receive(from, message);
    }

    @Override
    public void disconnected(int peer) {
        stack.disconnected(peer);
    }

    @Override
    @Internal
    public Runnable loseNextConnection(int peer, Runnable onLoss) {
        return stack.loseNextConnection(peer, onLoss);
    }

    @Override
    @Internal
    public boolean isConnectedTo(int peer) {
        return stack.isConnectedTo(peer);
    }
}
