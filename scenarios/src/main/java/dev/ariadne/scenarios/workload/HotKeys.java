package dev.ariadne.scenarios.workload;

import java.util.Map;
import java.util.TreeMap;

/**
 * Clients contend for a few slots, and this class maps each slot to its current key. A key is replaced by a fresh one
 * when it has too many open operations (including indeterminate ones) or too long a history. The cost of a
 * linearizability check grows steeply with the number of open operations, and steadily with the length of the history.
 */
final class HotKeys {
    private static final int OPEN_MAX = 8;
    private static final int OPERATIONS_MAX = 200;

    /** The current key of a slot. */
    private static final class Key {
        final String name;
        int open;
        int operations;

        Key(String name) {
            this.name = name;
        }
    }

    private final Map<String, Key> current = new TreeMap<>();
    private final Map<String, Key> byName = new TreeMap<>();

    /** Counts a new operation on the slot, and returns the key to use. */
    String begin(String slot) {
        Key key = current.get(slot);
        if (key == null || key.open >= OPEN_MAX || key.operations >= OPERATIONS_MAX) {
            int generation = key == null ? 0 : Integer.parseInt(key.name.substring(slot.length() + 1)) + 1;
            key = new Key(slot + "." + generation);
            current.put(slot, key);
            byName.put(key.name, key);
        }
        key.open++;
        key.operations++;
        return key.name;
    }

    /** Closes an operation with a known outcome. An indeterminate operation stays open permanently. */
    void end(String name) {
        Key key = byName.get(name);
        if (key != null) {
            key.open--;
        }
    }
}
