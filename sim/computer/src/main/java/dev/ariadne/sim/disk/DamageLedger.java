package dev.ariadne.sim.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Tracks the corrupted bytes of a file, their original values, and the corruption that running code does not see yet.
 */
final class DamageLedger {
    /** The original values of the corrupted bytes, by position. The map covers only data that is already durable. */
    private final TreeMap<Long, Byte> truth = new TreeMap<>();

    /** The corruptions that running code cannot see yet, in chronological order. */
    private final List<Unseen> unseen = new ArrayList<>();

    private record Unseen(long time, long position, byte becomes) {}

    DamageLedger copy() {
        DamageLedger copy = new DamageLedger();
        copy.truth.putAll(truth);
        copy.unseen.addAll(unseen);
        return copy;
    }

    boolean isEmpty() {
        return truth.isEmpty();
    }

    /** Records that a byte on the medium is corrupted at the given time. */
    void damaged(long time, long position, byte is, byte becomes) {
        Byte known = truth.get(position);
        byte was = known != null ? known : is;
        if (becomes == was) {
            truth.remove(position);
        } else {
            truth.put(position, was);
        }
        unseen.add(new Unseen(time, position, becomes));
    }

    /** Records that a range of the medium has been overwritten. */
    void overwritten(long from, long to) {
        if (!truth.isEmpty() || !unseen.isEmpty()) {
            truth.subMap(from, to).clear();
            unseen.removeIf(change -> change.position >= from && change.position < to);
        }
    }

    /** Records that the file has shrunk to the given size. */
    void cut(long size) {
        overwritten(size, Long.MAX_VALUE);
    }

    /**
     * Makes all corruption that occurred up to the given time visible, except in bytes that a newer write covers.
     * Returns the time of the first corruption that is still invisible.
     */
    long show(long time, SparseBytes visible, long size, List<Change.OfFile> changes, LongConsumer shown) {
        while (!unseen.isEmpty() && unseen.get(0).time <= time) {
            Unseen first = unseen.remove(0);
            boolean isCovered = changes.stream().anyMatch(change -> change.covers(first.position));
            if (!isCovered && first.position < size) {
                visible.put(first.position, first.becomes);
                shown.accept(first.position);
            }
        }
        return unseen.isEmpty() ? Long.MAX_VALUE : unseen.get(0).time;
    }

    /** Copies the corrupted bytes from one image of the medium to the next, and forgets the corrupted bytes that were overwritten or truncated. */
    void carryOver(SparseBytes from, SparseBytes to, long size) {
        for (long position : List.copyOf(truth.keySet())) {
            if (position < size && truth.getOrDefault(position, (byte) 0) == to.at(position)) {
                to.put(position, from.at(position));
            } else {
                overwritten(position, position + 1);
            }
        }
    }

    /** Restores the original bytes in an image of the medium. */
    void restore(SparseBytes image) {
        truth.forEach(image::put);
    }

    /** Adds the corrupted ranges to the list. */
    void describe(String file, List<Damage> all) {
        long from = -1;
        long to = -1;
        for (Map.Entry<Long, Byte> entry : truth.entrySet()) {
            if (entry.getKey() != to) {
                if (from >= 0) {
                    all.add(new Damage(file, from, to));
                }
                from = entry.getKey();
            }
            to = entry.getKey() + 1;
        }
        if (from >= 0) {
            all.add(new Damage(file, from, to));
        }
    }
}
