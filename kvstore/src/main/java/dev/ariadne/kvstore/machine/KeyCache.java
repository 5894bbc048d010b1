package dev.ariadne.kvstore.machine;

import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * A write-back cache in front of the state machine's immutable tree of keys. Every update of the tree copies a path
 * through it. With the cache, a frequently written key incurs that cost only once per write-back.
 */
final class KeyCache {
    /**
     * The maximum number of cached updates. It is small enough that writing the cache back takes a few milliseconds,
     * and that the superseded values in the tree use little memory.
     */
    static final int CHANGED_MAX = 2_048;

    /** Longer values bypass the cache, because copying a path is cheap compared with handling the value. */
    static final int VALUE_BYTES_MAX = 1_024;

    private TreePMap<Bytes, Stored> tree;

    /** The updates that {@link #tree} does not contain yet, oldest first. */
    private final Map<Bytes, Stored> changed = new LinkedHashMap<>();

    KeyCache(TreePMap<Bytes, Stored> tree) {
        this.tree = tree;
    }

    @Nullable
    Stored get(Bytes key) {
        Stored last = changed.get(key);
        return last == null ? tree.get(key) : last;
    }

    void put(Bytes key, Stored stored) {
        if (stored.value().length() > VALUE_BYTES_MAX) {
            changed.remove(key);
            tree = tree.plus(key, stored);
        } else {
            changed.put(key, stored);
            writeBack(CHANGED_MAX);
        }
    }

    void remove(Bytes key) {
        changed.remove(key);
        tree = tree.minus(key);
    }

    /** Writes the cache back and returns the up-to-date tree. */
    TreePMap<Bytes, Stored> tree() {
        writeBack(0);
        return tree;
    }

    void replace(TreePMap<Bytes, Stored> other) {
        changed.clear();
        tree = other;
    }

    private void writeBack(int kept) {
        for (Iterator<Map.Entry<Bytes, Stored>> each = changed.entrySet().iterator(); changed.size() > kept; ) {
            Map.Entry<Bytes, Stored> oldest = each.next();
            tree = tree.plus(oldest.getKey(), oldest.getValue());
            each.remove();
        }
    }
}
