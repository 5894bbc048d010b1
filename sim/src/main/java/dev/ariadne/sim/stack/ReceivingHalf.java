package dev.ariadne.sim.stack;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a connection receives: puts the pieces of a stream in order, each byte once, and keeps them until they are read. */
final class ReceivingHalf {
    private final ByteQueue bytes;

    private final int segmentBytes;

    /** The requested size of the buffer. After a reduction, the queue stays larger until the advertised window is used up. */
    private int bufferBytes;

    /** The position of the first byte in the queue. */
    private long head;

    /** The positions of urgent bytes that have not been read. */
    private final TreeSet<Long> urgent = new TreeSet<>();

    /** Whether reads return urgent bytes (SO_OOBINLINE) instead of skipping them. */
    private boolean readsUrgent;

    /** Pieces that came before what belongs in front of them, by their places. */
    private final TreeMap<Long, byte[]> early = new TreeMap<>();

    /** The first place that is missing. Everything before it was received. */
    private long next;

    /** The place of the FIN, once that is known. */
    private long end = Long.MAX_VALUE;

    /** What the peer was last told: the first place that was missing, and the first for which there was no room. */
    private long told;

    private long permitted;

    private boolean discards;

    /** When the packet was sent that is to be acknowledged next, by the clock of the peer. */
    private long echo;

    ReceivingHalf(StackSettings settings) {
        bytes = new ByteQueue(settings.receiveBufferBytes());
        segmentBytes = settings.segmentBytes();
        bufferBytes = settings.receiveBufferBytes();
    }

    void resize(int newBufferBytes) {
        bufferBytes = newBufferBytes;
        applyBufferSize();
    }

    /** Moves the queue's limit to the requested size without taking back a window that the peer may already be using. */
    private void applyBufferSize() {
        if (bytes.limit() != bufferBytes) {
            bytes.limit((int) Math.max(bufferBytes, bytes.size() + Math.max(0, permitted - next)));
        }
    }

    void readUrgent(boolean on) {
        readsUrgent = on;
    }

    /** Begins behind a SYN. */
    void open(Packet syn) {
        next = syn.position + 1;
        head = next;
        told = next;
        echo = syn.sentAt;
    }

    /** Takes a piece. Returns whether that made the stream longer. */
    boolean take(Packet p) {
        long upTo = p.position + p.data.length;
        if (upTo < next || upTo > next + room()) {
            return false; // known for long, or of another connection
        }
        if (p.is(Packet.FIN)) {
            end = upTo;
        }
        if (p.is(Packet.URGENT) && p.position >= next && !discards) {
            urgent.add(p.position);
        }
        long before = next;
        if (p.position <= next) {
            append(p.position, p.data);
        } else {
            early.merge(p.position, p.data, (one, other) -> one.length >= other.length ? one : other);
        }
        while (!early.isEmpty() && early.firstKey() <= next) {
            Map.Entry<Long, byte[]> piece = early.pollFirstEntry();
            append(piece.getKey(), piece.getValue());
        }
        if (next == end) {
            next++;
        }
        return next > before;
    }

    private void append(long position, byte[] data) {
        int known = (int) Math.min(next - position, data.length);
        if (!discards) {
            bytes.add(data, known, data.length - known);
        }
        next += data.length - known;
    }

    /** Hears when a packet was sent. An acknowledgement answers the first of those that it is for. */
    void hear(Packet p) {
        if (p.position <= told && p.sentAt > echo) {
            echo = p.sentAt;
        }
    }

    /** Reads up to the next urgent byte. Returns the number of bytes read. */
    int read(byte[] to, int offset, int length) {
        while (!readsUrgent && bytes.size() > 0 && urgent.contains(head)) {
            drop(1);
        }
        int count = Math.min(length, bytes.size());
        Long nextUrgent = urgent.higher(head);
        if (nextUrgent != null) {
            count = (int) Math.min(count, nextUrgent - head);
        }
        bytes.copy(0, to, offset, count);
        drop(count);
        return count;
    }

    private void drop(int count) {
        bytes.drop(count);
        head += count;
        while (!urgent.isEmpty() && urgent.first() < head) {
            urgent.pollFirst();
        }
        applyBufferSize();
    }

    int available() {
        return readsUrgent || urgent.isEmpty()
                ? bytes.size()
                : bytes.size() - urgent.headSet(head + bytes.size()).size();
    }

    /** Throws away what is here and what comes. */
    void discard() {
        discards = true;
        drop(bytes.size());
    }

    boolean discards() {
        return discards;
    }

    /** Whether all of the stream, to its end, was received. */
    boolean isOver() {
        return next > end;
    }

    /** Whether the peer may have sent something for this place. */
    boolean expects(long position) {
        return position >= next && position <= next + room() + 1;
    }

    /** Whether so much was read that the peer should be told. */
    boolean hasNewRoom() {
        int growth = Math.min(2 * segmentBytes, bufferBytes / 2);
        return !isOver() && next + room() - permitted >= growth;
    }

    private int room() {
        return bytes.room();
    }

    // What the next packet tells the peer.

    long next() {
        return next;
    }

    int window() {
        return room();
    }

    long echo() {
        return echo;
    }

    void told() {
        told = next;
        permitted = next + room();
    }
}
