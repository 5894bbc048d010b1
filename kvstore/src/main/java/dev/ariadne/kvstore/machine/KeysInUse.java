package dev.ariadne.kvstore.machine;

import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The keys of a machine at work: a write-back cache before the immutable tree. Each change of that copies a path through it, which a key that
 * is written again and again costs only once.
 */
final class KeysInUse {
    /** Few enough to be put into the tree within a few milliseconds, and to keep little of what they replace from being freed. */
    static final int CHANGED_MAX = 2_048;

    /** A longer value goes straight into the tree: beside it a path costs next to nothing. */
    static final int VALUE_BYTES_MAX = 1_024;

    private TreePMap<Bytes, Stored> tree;

    /** What {@link #tree} does not have yet, the oldest first. */
    private final Map<Bytes, Stored> changed = new LinkedHashMap<>();

    KeysInUse(TreePMap<Bytes, Stored> tree) {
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

    /** All of them, as they are now. */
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
