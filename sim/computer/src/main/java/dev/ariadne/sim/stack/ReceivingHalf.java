package dev.ariadne.sim.stack;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The receiving side of a connection. It reassembles segments in order, discards duplicates, and buffers the bytes until they are read. */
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

    /** Out-of-order segments, by sequence number. */
    private final TreeMap<Long, byte[]> early = new TreeMap<>();

    /** The next expected sequence number. All earlier bytes have been received. */
    private long next;

    /** The sequence number of the FIN, once it is known. */
    private long end = Long.MAX_VALUE;

    /** The last acknowledgement number sent. {@link #permitted} is the end of the window that was advertised with it. */
    private long told;

    private long permitted;

    private boolean discards;

    /** The timestamp to echo in the next acknowledgement, on the peer's clock. */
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

    /**
     * Moves the queue's limit towards the requested size. It never shrinks a window that has already been advertised to
     * the peer.
     */
    private void applyBufferSize() {
        if (bytes.limit() != bufferBytes) {
            bytes.limit((int) Math.max(bufferBytes, bytes.size() + Math.max(0, permitted - next)));
        }
    }

    void readUrgent(boolean on) {
        readsUrgent = on;
    }

    /** Starts the stream after the given SYN. */
    void open(Packet syn) {
        next = syn.position() + 1;
        head = next;
        told = next;
        echo = syn.sentAt();
    }

    /** Processes a segment. Returns whether the contiguous part of the stream grew. */
    boolean take(Packet p) {
        long upTo = p.position() + p.data().length;
        if (upTo < next || upTo > next + window()) {
            return false; // An old duplicate, or a segment of another connection.
        }
        if (p.is(Packet.FIN)) {
            end = upTo;
        }
        if (p.is(Packet.URGENT) && p.position() >= next && !discards) {
            urgent.add(p.position());
        }
        long before = next;
        if (p.position() <= next) {
            append(p.position(), p.data());
        } else {
            early.merge(p.position(), p.data(), (one, other) -> one.length >= other.length ? one : other);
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

    /** Records a packet's timestamp. An acknowledgement that covers several packets echoes the timestamp of the first of these packets. */
    void hear(Packet p) {
        if (p.position() <= told && p.sentAt() > echo) {
            echo = p.sentAt();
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

    /** Discards all buffered and future data. */
    void discard() {
        discards = true;
        drop(bytes.size());
    }

    boolean discards() {
        return discards;
    }

    /** Returns whether the whole stream, including the FIN, has been received. */
    boolean isOver() {
        return next > end;
    }

    /** Returns whether the peer may have sent the given sequence number, based on the receive window. */
    boolean expects(long position) {
        return position >= next && position <= next + window() + 1;
    }

    /** Returns whether reads have freed enough space to justify a window update. */
    boolean hasNewRoom() {
        int growth = Math.min(2 * segmentBytes, bufferBytes / 2);
        return !isOver() && next + window() - permitted >= growth;
    }

    // Header fields of the next outgoing packet.

    long next() {
        return next;
    }

    int window() {
        return bytes.room();
    }

    long echo() {
        return echo;
    }

    void told() {
        told = next;
        permitted = next + window();
    }
}
