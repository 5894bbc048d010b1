package dev.ariadne.sim.stack;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers the last stream position that each recently aborted connection had sent. The stack responds to a late packet for
 * such a connection with a reset at that position. The peer then knows that data is still in flight, and waits for that data.
 */
final class AbortedStreams {
    private record Stream(long acknowledged, long sent, long abortedAt) {}

    private final long keepNanos;

    /** The streams, keyed by the position after their last sent byte. Streams start at random 62-bit positions, so their ranges do not overlap. */
    private final TreeMap<Long, Stream> byEnd = new TreeMap<>();

    private final ArrayDeque<Stream> oldestFirst = new ArrayDeque<>();

    AbortedStreams(long keepNanos) {
        this.keepNanos = keepNanos;
    }

    void add(long acknowledged, long sent, long now) {
        while (!oldestFirst.isEmpty() && now - oldestFirst.getFirst().abortedAt() > keepNanos) {
            byEnd.remove(oldestFirst.removeFirst().sent());
        }
        if (acknowledged < sent) {
            Stream stream = new Stream(acknowledged, sent, now);
            byEnd.put(sent, stream);
            oldestFirst.add(stream);
        }
    }

    /** Returns the stream position to put in the reset that responds to a packet with the given acknowledgement number. */
    long resetPosition(long acknowledged) {
        Map.Entry<Long, Stream> found = byEnd.ceilingEntry(acknowledged);
        return found != null && found.getValue().acknowledged() <= acknowledged ? found.getKey() : acknowledged;
    }
}
