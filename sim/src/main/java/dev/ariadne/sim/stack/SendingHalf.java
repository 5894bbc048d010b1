package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;
import java.util.TreeSet;

/**
 * What a connection sends: a SYN, a stream of bytes and a FIN, each of which has its place, and is sent again until it is
 * acknowledged.
 *
 * <p>When an acknowledgement is overdue, everything since the last one counts as lost. It is sent again from there on, one segment at
 * first and twice as much with each answer; an acknowledgement skips what the peer did get.
 */
final class SendingHalf {
    private static final long NEVER = Long.MAX_VALUE;
    private static final int ANY = 1 << 30;

    private final Host host;
    private final StackSettings settings;
    private final Outlet outlet;
    private final Runnable onGiveUp;
    private final ByteQueue bytes;
    private final RetryTimeout timeout;
    private final LazyTimer retry;

    /** The place of the SYN; the data begins behind it. */
    private final long first;

    /** The peer has everything before this place. Invariant: first ≤ acknowledged ≤ next ≤ sent. */
    private long acknowledged;

    /** The place of what is sent next. */
    private long next;

    /** Nothing from this place on was ever sent. */
    private long sent;

    /** The first place for which the peer has no room. Never falls. */
    private long permitted;

    /** The place of the FIN, once that is known. */
    private long end = NEVER;

    /** How much may be under way, whatever the peer permits. */
    private int allowance = ANY;

    /** Since when the peer owes an answer. */
    private long waitingSince = NEVER;

    private boolean noDelay;

    /** Whether a small send buffer asks for an immediate acknowledgement when it is full. */
    private boolean hurriesWhenFull;

    /** Whether the FIN asks for an immediate acknowledgement. */
    private boolean hurriesFin;

    /** The positions of urgent bytes that have not been acknowledged. Each travels in a segment of its own. */
    private final TreeSet<Long> urgent = new TreeSet<>();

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

    /** Sends a packet, with whatever is to be acknowledged. */
    @FunctionalInterface
    interface Outlet {
        void send(int kind, long position, byte[] data);
    }

    /** Takes as many bytes as there is room for, and returns how many. */
    int write(byte[] from, int offset, int length) {
        int count = Math.min(length, bytes.room());
        bytes.add(from, offset, count);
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
     * @param avoidsDelayedAcks whether to request acknowledgements if the buffer is too small to make the peer send them
     */
    void resize(int bufferBytes, boolean avoidsDelayedAcks) {
        bytes.limit(bufferBytes);
        hurriesWhenFull = avoidsDelayedAcks && bufferBytes < 4 * settings.segmentBytes();
    }

    void hurryFin(boolean on) {
        hurriesFin = on;
    }

    /** Puts the FIN behind what was written. */
    void end() {
        if (end == NEVER) {
            end = dataEnd();
            transmit();
        }
    }

    /** Whether small segments wait for nothing, from the next {@link #transmit} on. */
    void noDelay(boolean on) {
        noDelay = on;
    }

    /** Sends everything that may be sent now. */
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

    /** Small segments wait for one another while something is under way (Nagle), unless they are told not to. */
    private boolean isWorthSending(int length, long waiting) {
        return length == settings.segmentBytes()
                || (length > 0 && (next == acknowledged || (noDelay && length == waiting)));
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

    /** The peer has everything before a place, and room for some more. */
    void acknowledge(Packet p) {
        permitted = Math.max(permitted, p.acknowledged + p.window);
        if (p.acknowledged > acknowledged) {
            int count = (int) (Math.min(p.acknowledged, dataEnd()) - dataStart());
            bytes.drop(count);
            acknowledged = p.acknowledged;
            while (!urgent.isEmpty() && urgent.first() < acknowledged) {
                urgent.pollFirst();
            }
            next = Math.max(next, acknowledged);
            allowance = Math.min(ANY, allowance + count);
            timeout.answered(host.now() - p.echo);
            waitingSince = NEVER;
        } else if (sent == acknowledged) {
            // Nothing is under way. The peer answers a probe, or has new room.
            if (permitted > next) {
                timeout.relax();
            }
            waitingSince = NEVER;
        }
        transmit();
    }

    private void onRetry() {
        long patience = isOpen() ? settings.giveUpNanos() : settings.connectNanos();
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
            outlet.send(Packet.PROBE, next, Packet.NO_DATA); // there is no room, or the word of new room was lost
        }
        retry.set(Math.min(timeout.nanos(), left));
    }

    void stop() {
        retry.clear();
    }

    /** The place of the first byte that is kept. */
    private long dataStart() {
        return Math.max(acknowledged, first + 1);
    }

    private long dataEnd() {
        return end == NEVER ? dataStart() + bytes.size() : end;
    }

    int room() {
        return bytes.room();
    }

    /** Whether the SYN was acknowledged. */
    boolean isOpen() {
        return acknowledged > first;
    }

    /** Whether this is what acknowledges the SYN alone. */
    boolean isAnswer(long place) {
        return place == first + 1;
    }

    boolean isEnding() {
        return end != NEVER;
    }

    /** Whether the peer has everything, to the end. */
    boolean isDone() {
        return acknowledged > end;
    }

    /** Returns the first position that the peer has not acknowledged. */
    long acknowledged() {
        return acknowledged;
    }

    /** The place behind all that was ever sent. */
    long sent() {
        return sent;
    }
}
