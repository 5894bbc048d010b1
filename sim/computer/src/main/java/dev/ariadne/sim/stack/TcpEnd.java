package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;
import org.jspecify.annotations.Nullable;

/** The TCP state machine of one end of a connection: the handshake, the two streams, and a graceful close or a reset. */
final class TcpEnd {
    private enum Stage {
        /** A SYN was sent (SYN-SENT). */
        CONNECTING,
        /** A SYN was received and a SYN-ACK was sent (SYN-RECEIVED). */
        ACCEPTING,
        OPEN,
        /** The connection was removed from the stack. Received data can still be read. */
        GONE,
    }

    enum Failure {
        REFUSED("Connection refused"),
        TIMED_OUT("Connection timed out"),
        RESET("Connection reset");

        final String message;

        Failure(String message) {
            this.message = message;
        }
    }

    final HostPort local;
    final HostPort remote;
    final Endpoint localEndpoint;
    final Endpoint remoteEndpoint;
    final ReceivingHalf input;
    final SendingHalf output;
    final KeepAlive keepAlive;

    private final NetworkStack stack;
    private final Host host;
    private final StackSettings settings;

    /** The listener that accepts this connection; null for an outgoing connection. */
    private final @Nullable TcpListener listener;

    /** The connection's claim on its local port, which is released when the connection ends. */
    private final Binding binding;

    /** Expires when a delayed acknowledgement must be sent. */
    private final LazyTimer ack;

    /** Expires when this end has been closed and the peer has taken too long to close its own end. */
    private final LazyTimer orphan;

    /** Expires when a reset that overtook earlier data has waited long enough for that data to arrive. */
    private final LazyTimer earlyReset;

    /** The stream position of the reset that {@link #earlyReset} delays. */
    private long resetAt;

    /** Whether {@link #close} resets the connection, as with an SO_LINGER of 0. */
    private boolean resetsOnClose;

    private Stage stage;
    private boolean wasOpen;
    private boolean hasReceivedData;

    /** Whether the program has closed this end, and so will neither read nor write again. */
    private boolean isClosed;

    /** The reason why the connection ended before both sides had closed it; null if it has not failed. */
    private @Nullable Failure failure;

    private Runnable onChange = () -> {};

    /** Creates the local end of a connection. The connection is incoming if a listener is given, and outgoing otherwise. */
    TcpEnd(
            NetworkStack stack,
            Host host,
            StackSettings settings,
            Binding binding,
            Endpoint remoteEndpoint,
            @Nullable TcpListener listener) {
        this.stack = stack;
        this.host = host;
        this.settings = settings;
        this.binding = binding;
        this.remoteEndpoint = remoteEndpoint;
        localEndpoint = new Endpoint(binding.address, binding.port);
        local = stack.hostPort(localEndpoint);
        remote = stack.hostPort(remoteEndpoint);
        this.listener = listener;
        stage = listener == null ? Stage.CONNECTING : Stage.ACCEPTING;
        input = new ReceivingHalf(settings);
        output = new SendingHalf(host, settings, stack.newPlace(), this::send, () -> fail(Failure.TIMED_OUT));
        if (!stack.isLocal(remoteEndpoint.address())) {
            output.sendsEarly = stack.varied::sendsEarly;
        }
        ack = new LazyTimer(host, this::acknowledge);
        keepAlive = new KeepAlive(host, this::probe, () -> fail(Failure.TIMED_OUT));
        orphan = new LazyTimer(host, this::abandon);
        earlyReset = new LazyTimer(host, this::reset);
        configure(binding.settings);
    }

    void configure(SocketSettings socket) {
        binding.settings = socket;
        input.resize(socket.receiveBufferBytes());
        output.resize(socket.sendBufferBytes(), stack.isMachine());
    }

    void linger(int seconds) {
        resetsOnClose = seconds == 0;
        output.hurryFin(seconds > 0);
    }

    /** Sends the delayed acknowledgement, if one is pending. */
    void flushAcknowledgement() {
        if (ack.isSet()) {
            acknowledge();
        }
    }

    void connect() {
        output.transmit();
    }

    /** Returns whether this connection arrived at the given listener and is still in its handshake. */
    boolean isAcceptedBy(TcpListener by) {
        return listener == by && stage == Stage.ACCEPTING;
    }

    void answer(Packet syn) {
        input.open(syn);
        output.transmit();
    }

    // Calls from the program.

    void onChange(Runnable hook) {
        onChange = hook;
    }

    boolean wasOpen() {
        return wasOpen;
    }

    boolean isOpen() {
        return stage == Stage.OPEN;
    }

    /** Returns whether the program has written to an open connection since the given time, and the peer has ever responded on it. */
    boolean hasSentRequestSince(long time) {
        return isOpen() && !isClosed && hasReceivedData && output.lastWriteAt >= time;
    }

    boolean isGone() {
        return stage == Stage.GONE;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Nullable
    Failure failure() {
        return failure;
    }

    /** Sends a window update if reads have freed enough space. */
    void hasRead() {
        if (isOpen() && input.hasNewRoom()) {
            acknowledge();
        }
    }

    void shutdownOutput() {
        if (isOpen()) {
            output.end();
            leaveIfDone();
        }
    }

    void close() {
        if (isClosed) {
            return;
        }
        if (!isOpen() || input.available() > 0 || resetsOnClose) {
            abort();
            return;
        }
        isClosed = true;
        orphan.set(settings.orphanNanos());
        shutdownOutput();
    }

    void abort() {
        isClosed = true;
        if (isGone()) {
            return;
        }
        if (stage != Stage.CONNECTING) {
            send(Packet.RST, output.sent(), Packet.NO_DATA);
            stack.rememberUnacknowledged(this);
        }
        leave();
    }

    void injectReset() {
        int unread = input.available();
        input.read(new byte[unread], 0, unread);
        if (isOpen()) {
            send(Packet.RST, output.sent(), Packet.NO_DATA);
            fail(Failure.RESET);
        }
    }

    // Calls from the stack.

    void receive(Packet p) {
        if (p.is(Packet.RST)) {
            onReset(p);
        } else if (stage == Stage.CONNECTING) {
            onAnswer(p);
        } else if (stage == Stage.ACCEPTING) {
            onConfirmation(p);
        } else {
            onPacket(p);
        }
        if (earlyReset.isSet() && input.next() >= resetAt) {
            reset();
        }
    }

    /** Handles a network reset between the two hosts. An outgoing connection that is still in its handshake retries instead of failing. */
    void disconnected() {
        if (failsWhenDisconnected()) {
            fail(Failure.RESET);
        }
    }

    boolean failsWhenDisconnected() {
        return stage == Stage.OPEN || (stage == Stage.ACCEPTING && listener != null);
    }

    private void onReset(Packet p) {
        if (stage == Stage.CONNECTING ? !output.isAnswer(p.acknowledged()) : !input.expects(p.position())) {
            return;
        }
        if (!stack.isMachine() || stage == Stage.CONNECTING) {
            reset();
        } else if (earlyReset.isSet()) {
            resetAt = Math.max(resetAt, p.position());
        } else if (p.position() > input.next()) {
            // Simulated links reorder packets even without faults, unlike a real local network. So wait for the data
            // that was sent before the reset. Limit the wait, because the peer will not retransmit that data.
            resetAt = p.position();
            earlyReset.set(settings.retryMinNanos());
        } else {
            reset();
        }
    }

    private void reset() {
        fail(stage == Stage.OPEN ? Failure.RESET : Failure.REFUSED);
    }

    private void onAnswer(Packet p) {
        if (p.is(Packet.ACK) && !output.isAnswer(p.acknowledged())) {
            stack.respond(localEndpoint, remoteEndpoint, p); // The peer still has an earlier connection on these ports.
        } else if (p.is(Packet.SYN)) {
            input.open(p);
            if (p.is(Packet.ACK)) {
                open();
                output.acknowledge(p);
                acknowledge();
                onChange.run();
            } else {
                stage = Stage.ACCEPTING; // Simultaneous open.
                send(Packet.SYN, output.sent() - 1, Packet.NO_DATA);
            }
        }
    }

    private void onConfirmation(Packet p) {
        if (!p.is(Packet.ACK)) {
            return; // A duplicate SYN. The timer retransmits the SYN-ACK.
        }
        if (!output.isAnswer(p.acknowledged())) {
            stack.respond(localEndpoint, remoteEndpoint, p);
        } else if (listener == null) {
            open();
            onPacket(p);
            onChange.run();
        } else if (listener.hasRoom()) {
            open();
            onPacket(p);
            listener.add(new TcpConnection(this));
        } // Otherwise the backlog is full. As on Linux, the peer considers itself connected and retransmits its data.
    }

    private void open() {
        stage = Stage.OPEN;
        wasOpen = true;
    }

    private void onPacket(Packet p) {
        if (p.acknowledged() > output.sent()) {
            return; // The packet belongs to an earlier connection.
        }
        keepAlive.heard();
        input.hear(p);
        boolean couldWrite = output.room() > 0;
        boolean wasDone = output.isDone();
        output.acknowledge(p);
        boolean isNew = false;
        if (p.is(Packet.SYN | Packet.PROBE)) {
            acknowledge();
        } else if (p.data().length > 0 || p.is(Packet.FIN)) {
            isNew = input.take(p);
            hasReceivedData |= isNew;
            if (isClosed && input.available() > 0) {
                abort();
                return;
            }
            if (p.is(Packet.ACK_NOW)) {
                acknowledge();
            } else if (!ack.isSet()) {
                ack.set(settings.ackDelayNanos());
            }
        }
        leaveIfDone();
        if (isNew || couldWrite != (output.room() > 0) || wasDone != output.isDone()) {
            onChange.run();
        }
    }

    // Sending and teardown.

    private void send(int mark, long position, byte[] data) {
        int kind = stage == Stage.CONNECTING ? mark : mark | Packet.ACK;
        stack.send(
                localEndpoint.address(),
                remoteEndpoint.address(),
                new Packet(
                        kind,
                        local.port(),
                        remote.port(),
                        position,
                        input.next(),
                        input.window(),
                        host.now(),
                        input.echo(),
                        data,
                        null));
        input.told();
        ack.clear();
    }

    private void acknowledge() {
        send(0, output.sent(), Packet.NO_DATA);
    }

    private void probe() {
        send(Packet.PROBE, output.sent(), Packet.NO_DATA);
    }

    private void abandon() {
        if (output.isDone()) {
            leave();
        } else {
            orphan.set(settings.orphanNanos()); // The peer may still need the written data.
        }
    }

    private void leaveIfDone() {
        if (stage == Stage.OPEN && output.isDone() && input.isOver()) {
            flushAcknowledgement();
            leave();
        }
    }

    private void fail(Failure why) {
        // If both sides have ended their streams, a reset only means that the peer has discarded the connection.
        boolean isOver = stage == Stage.OPEN && input.isOver() && output.isEnding();
        failure = isOver ? null : why;
        leave();
        onChange.run();
    }

    private void leave() {
        stage = Stage.GONE;
        output.stop();
        ack.clear();
        keepAlive.stop();
        orphan.clear();
        earlyReset.clear();
        stack.forget(this);
        stack.free(binding);
    }
}
