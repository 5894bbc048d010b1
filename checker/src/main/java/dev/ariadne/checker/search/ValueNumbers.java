package dev.ariadne.checker.search;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers distinct values from 0, in order of first use.
 *
 * <p>This is an open-addressing hash table. The first probe uses the low bits of the hash, so that consecutive values
 * are adjacent in memory. Later probes mix in the other bits, so that values with a regular spacing do not keep
 * colliding. If many values have the same hash, which happens only with malicious input, this class switches to the
 * JDK's map, whose buckets are trees.
 */
final class ValueNumbers {
    private static final Object NIL = new Object();

    /** The number of equal hashes that triggers the switch. */
    private static final int COLLISIONS_MAX = 32;

    /**
     * Each slot holds a value's number plus one, or 0 if the slot is free. Invariant: the length is a power of two, and
     * at most half of the slots are used.
     */
    private int[] slots = new int[64];

    private Object[] values = new Object[32];
    private int[] hashes = new int[32];
    private int size;

    /** The fallback map, or null until there are too many collisions. */
    private @Nullable Map<Object, Integer> trees;

    int size() {
        return size;
    }

    /**
     * Returns the value that has the given number. For nil, it returns a placeholder that {@link #of} maps to the same
     * number.
     */
    Object value(int number) {
        return values[number];
    }

    /** Returns a value's number, assigning a new one if necessary. */
    int of(@Nullable Object value) {
        Object key = value == null ? NIL : value;
        int hash = hash(key);
        if (trees != null) {
            return inTrees(trees, key, hash);
        }
        int collisions = 0;
        int slot = hash & slots.length - 1;
        int perturb = hash;
        while (true) {
            int number = slots[slot] - 1;
            if (number < 0) {
                return add(slot, key, hash);
            }
            if (hashes[number] == hash) {
                if (values[number] == key || values[number].equals(key)) {
                    return number;
                }
                if (++collisions > COLLISIONS_MAX) {
                    trees = buildFallbackMap();
                    return inTrees(trees, key, hash);
                }
            }
            perturb >>>= 5;
            slot = slot * 5 + 1 + perturb & slots.length - 1;
        }
    }

    /** Returns the value's hash code, avoiding a virtual call for the common case of a {@code Long}. */
    private static int hash(Object key) {
        if (key instanceof Long number) {
            return Long.hashCode(number);
        }
        return key == NIL ? 0 : key.hashCode();
    }

    private int inTrees(Map<Object, Integer> known, Object key, int hash) {
        Integer number = known.putIfAbsent(key, size);
        return number == null ? append(key, hash) : number;
    }

    private Map<Object, Integer> buildFallbackMap() {
        Map<Object, Integer> planted = new LinkedHashMap<>();
        for (int number = 0; number < size; number++) {
            planted.put(values[number], number);
        }
        return planted;
    }

    private int add(int slot, Object key, int hash) {
        int number = append(key, hash);
        slots[slot] = size;
        if (2 * size > slots.length) {
            rehash();
        }
        return number;
    }

    private int append(Object key, int hash) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        values[size] = key;
        hashes[size] = hash;
        return size++;
    }

    private void rehash() {
        slots = new int[4 * slots.length];
        for (int number = 0; number < size; number++) {
            int slot = hashes[number] & slots.length - 1;
            int perturb = hashes[number];
            while (slots[slot] > 0) {
                perturb >>>= 5;
                slot = slot * 5 + 1 + perturb & slots.length - 1;
            }
            slots[slot] = number + 1;
        }
    }
}
