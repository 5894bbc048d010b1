package dev.ariadne.sim.stack;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers how far recently aborted connections had sent. A late packet for such a connection is answered with a reset at that
 * position, so the peer knows that data is still in flight and waits for it.
 */
final class AbortedStreams {
    private record Stream(long acknowledged, long sent, long abortedAt) {}

    private final long keepNanos;

    /** By the position after the last byte sent. Streams start at random 62-bit positions, so their ranges do not overlap. */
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

    /** Returns the position for a reset that answers a packet with the given acknowledgement. */
    long resetPosition(long acknowledged) {
        Map.Entry<Long, Stream> found = byEnd.ceilingEntry(acknowledged);
        return found != null && found.getValue().acknowledged() <= acknowledged ? found.getKey() : acknowledged;
    }
}
