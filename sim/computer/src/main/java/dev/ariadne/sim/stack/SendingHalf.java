package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The sending side of a connection. The SYN, each data byte and the FIN have a sequence number, and are retransmitted until they are
 * acknowledged.
 *
 * <p>After a retransmission timeout, all unacknowledged data counts as lost and is resent with a slow start: one segment at first, then twice
 * as much in each round trip. Cumulative acknowledgements skip the data that the peer already has.
 */
final class SendingHalf {
    private static final long NEVER = Long.MAX_VALUE;
    private static final int ANY = 1 << 30;

    /** Linux acknowledges at most this many segments of a new connection without a delay. */
    private static final int QUICK_ACKS_MAX = 16;

    private final Host host;
    private final StackSettings settings;
    private final Outlet outlet;
    private final Runnable onGiveUp;
    private final ByteQueue bytes;
    private final RetryTimeout timeout;
    private final LazyTimer retry;

    /** The sequence number of the SYN. The data starts after it. */
    private final long first;

    /** The first unacknowledged sequence number. Invariant: first ≤ acknowledged ≤ next ≤ sent. */
    private long acknowledged;

    /** The next sequence number to send. */
    private long next;

    /** The first sequence number that has never been sent. */
    private long sent;

    /** The first sequence number beyond the peer's receive window. It never decreases. */
    private long permitted;

    /** The time of the host's clock at which the program last wrote data. */
    long lastWriteAt = Long.MIN_VALUE;

    /** The sequence number of the FIN, once it is known. */
    private long end = NEVER;

    /** The congestion window, which limits the bytes in flight regardless of the peer's receive window. */
    private int allowance = ANY;

    /** The time at which the current wait for an acknowledgement began. */
    private long waitingSince = NEVER;

    private boolean noDelay;

    /** See {@link VariedTcp#sendsEarly}. */
    BooleanSupplier sendsEarly = () -> false;

    private int quickAcksLeft = QUICK_ACKS_MAX;

    /** Whether to request an immediate acknowledgement when a small send buffer is full. */
    private boolean hurriesWhenFull;

    /** Whether the FIN requests an immediate acknowledgement. */
    private boolean hurriesFin;

    /** The positions of urgent bytes that have not been acknowledged. Each travels in a segment of its own. */
    private final TreeSet<Long> urgent = new TreeSet<>();

    /** The value of TCP_USER_TIMEOUT, or 0 for the limits of the stack. */
    long userTimeoutNanos;

    SendingHalf(Host host, StackSettings settings, long first, Outlet outlet, Runnable onGiveUp) {
        this.host = host;
        this.settings = settings;
        this.outlet = outlet;
        this.onGiveUp = onGiveUp;
        this.first = first;
        acknowledged = first;
        next = first;
        sent = first;
        bytes = new ByteQueue(settings.sendBufferBytes());
        timeout = new RetryTimeout(settings.retryMinNanos(), settings.retryMaxNanos());
        retry = new LazyTimer(host, this::onRetry);
    }

    /** Sends a packet, adding the current acknowledgement. */
    @FunctionalInterface
    interface Outlet {
        void send(int kind, long position, byte[] data);
    }

    /** Buffers as many bytes as fit, and returns their number. */
    int write(byte[] from, int offset, int length) {
        int count = Math.min(length, bytes.room());
        bytes.add(from, offset, count);
        lastWriteAt = count > 0 ? host.now() : lastWriteAt;
        transmit();
        return count;
    }

    /** Writes one byte of urgent data. Returns false if the buffer is full. */
    boolean writeUrgent(byte value) {
        if (bytes.room() == 0) {
            return false;
        }
        urgent.add(dataEnd());
        return write(new byte[] {value}, 0, 1) == 1;
    }

    /**
     * Changes the size of the send buffer.
     *
     * @param avoidsDelayedAcks whether to request acknowledgements if the buffer is so small that the peer would delay
     *     them
     */
    void resize(int bufferBytes, boolean avoidsDelayedAcks) {
        bytes.limit(bufferBytes);
        hurriesWhenFull = avoidsDelayedAcks && bufferBytes < 4 * settings.segmentBytes();
    }

    void hurryFin(boolean on) {
        hurriesFin = on;
    }

    /** Queues the FIN after the written data. */
    void end() {
        if (end == NEVER) {
            end = dataEnd();
            transmit();
        }
    }

    /** Sets whether Nagle's algorithm is disabled, starting with the next {@link #transmit}. */
    void noDelay(boolean on) {
        noDelay = on;
    }

    /** Sends all segments that the windows and Nagle's algorithm permit. */
    void transmit() {
        if (next == first) {
            put(Packet.SYN, 0);
        }
        while (acknowledged > first && next <= end) {
            long waiting = dataEnd() - next;
            long room = Math.min(permitted, acknowledged + allowance) - next;
            int length = (int) Math.max(0, Math.min(Math.min(waiting, room), settings.segmentBytes()));
            Long nextUrgent = urgent.ceiling(next);
            boolean isUrgent = length > 0 && nextUrgent != null && nextUrgent == next;
            if (nextUrgent != null) {
                length = (int) Math.min(length, Math.max(1, nextUrgent - next));
            }
            boolean last = next + length == end;
            if (!last && !(nextUrgent != null && length > 0) && !isWorthSending(length, waiting)) {
                break;
            }
            boolean hurries = last ? hurriesFin : hurriesWhenFull && bytes.room() == 0;
            put((last ? Packet.FIN : 0) | (isUrgent ? Packet.URGENT : 0) | (hurries ? Packet.ACK_NOW : 0), length);
        }
        if (sent == acknowledged && dataEnd() <= next) {
            waitingSince = NEVER;
            retry.clear();
        } else if (waitingSince == NEVER) {
            waitingSince = host.now();
            retry.set(timeout.nanos());
        }
    }

    /** Nagle's algorithm: a partial segment waits while data is in flight, unless {@link #noDelay} is set. */
    private boolean isWorthSending(int length, long waiting) {
        return length == settings.segmentBytes()
                || (length > 0 && (next == acknowledged || (length == waiting && (noDelay || takeQuickAck()))));
    }

    private boolean takeQuickAck() {
        boolean isQuick = quickAcksLeft > 0 && sendsEarly.getAsBoolean();
        quickAcksLeft -= isQuick ? 1 : 0;
        return isQuick;
    }

    private void put(int mark, int length) {
        byte[] data = Packet.NO_DATA;
        if (length > 0) {
            data = new byte[length];
            bytes.copy((int) (next - dataStart()), data, 0, length);
        }
        long position = next;
        next += length + ((mark & (Packet.SYN | Packet.FIN)) == 0 ? 0 : 1);
        sent = Math.max(sent, next);
        outlet.send(mark, position, data);
    }

    /** Processes the acknowledgement number and receive window of a packet. */
    void acknowledge(Packet p) {
        permitted = Math.max(permitted, p.acknowledged() + p.window());
        if (p.acknowledged() > acknowledged) {
            int count = (int) (Math.min(p.acknowledged(), dataEnd()) - dataStart());
            bytes.drop(count);
            acknowledged = p.acknowledged();
            while (!urgent.isEmpty() && urgent.first() < acknowledged) {
                urgent.pollFirst();
            }
            next = Math.max(next, acknowledged);
            allowance = Math.min(ANY, allowance + count);
            timeout.answered(host.now() - p.echo());
            waitingSince = NEVER;
        } else if (sent == acknowledged) {
            // No data is in flight, so this is a response to a probe or a window update.
            if (permitted > next) {
                timeout.relax();
            }
            waitingSince = NEVER;
        }
        transmit();
    }

    private void onRetry() {
        long usual = isOpen() ? settings.giveUpNanos() : settings.connectNanos();
        long patience = userTimeoutNanos > 0 ? userTimeoutNanos : usual;
        long left = waitingSince + patience - host.now();
        if (left <= 0) {
            onGiveUp.run();
            return;
        }
        timeout.backOff();
        allowance = settings.segmentBytes();
        next = acknowledged;
        transmit();
        if (next == acknowledged) {
            outlet.send(Packet.PROBE, next, Packet.NO_DATA); // The window is closed, or its update was lost.
        }
        retry.set(Math.min(timeout.nanos(), left));
    }

    void stop() {
        retry.clear();
    }

    /** Returns the sequence number of the first buffered byte. */
    private long dataStart() {
        return Math.max(acknowledged, first + 1);
    }

    private long dataEnd() {
        return end == NEVER ? dataStart() + bytes.size() : end;
    }

    int buffered() {
        return bytes.size();
    }

    int room() {
        return bytes.room();
    }

    /** Returns whether the SYN has been acknowledged. */
    boolean isOpen() {
        return acknowledged > first;
    }

    /** Returns whether the given acknowledgement number covers exactly the SYN. */
    boolean isAnswer(long place) {
        return place == first + 1;
    }

    boolean isEnding() {
        return end != NEVER;
    }

    /** Returns whether the peer has acknowledged the whole stream, including the FIN. */
    boolean isDone() {
        return acknowledged > end;
    }

    /** Returns the first position that the peer has not acknowledged. */
    long acknowledged() {
        return acknowledged;
    }

    /** Returns the first sequence number that has never been sent. */
    long sent() {
        return sent;
    }
}
