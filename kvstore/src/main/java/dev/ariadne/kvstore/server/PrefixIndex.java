package dev.ariadne.kvstore.server;

import dev.ariadne.raft.log.Bytes;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the values that are registered under a prefix of a key, without examining the other values. */
final class PrefixIndex<V> {
    private final TreeMap<Bytes, Set<V>> byPrefix = new TreeMap<>();

    void add(Bytes prefix, V value) {
        byPrefix.computeIfAbsent(prefix, unused -> new LinkedHashSet<>()).add(value);
    }

    void remove(Bytes prefix, V value) {
        Set<V> values = Objects.requireNonNull(byPrefix.get(prefix));
        values.remove(value);
        if (values.isEmpty()) {
            byPrefix.remove(prefix);
        }
    }

    /**
     * Passes on the values of every prefix of the key. The search moves downwards from the key. If it meets an entry
     * that is not a prefix, no remaining prefix is longer than the part that this entry shares with the key.
     */
    void forEachMatch(Bytes key, Consumer<V> action) {
        Map.Entry<Bytes, Set<V>> entry = byPrefix.floorEntry(key);
        while (entry != null) {
            int shared = entry.getKey().buffer().mismatch(key.buffer());
            if (shared < 0 || shared == entry.getKey().length()) {
                entry.getValue().forEach(action);
                entry = byPrefix.lowerEntry(entry.getKey());
            } else {
                entry = byPrefix.floorEntry(Bytes.copyOf(key.buffer().slice(0, shared)));
            }
        }
    }
}
