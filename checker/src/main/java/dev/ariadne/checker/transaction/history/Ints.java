package dev.ariadne.checker.transaction.history;

import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A growable list of ints. */
@Internal
public final class Ints {
    private int[] values;
    private int size;

    /** Creates an empty list with an initial capacity. */
    public Ints(int room) {
        values = new int[Math.max(8, room)];
    }

    public void add(int value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
        }
        values[size++] = value;
    }

    public int get(int index) {
        return values[index];
    }

    public void set(int index, int value) {
        values[index] = value;
    }

    public int size() {
        return size;
    }

    /** Shortens the list to {@code length} elements. */
    public void truncate(int length) {
        size = length;
    }

    public int[] toArray() {
        return Arrays.copyOf(values, size);
    }
}
