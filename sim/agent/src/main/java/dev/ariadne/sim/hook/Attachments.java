package dev.ariadne.sim.hook;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Attaches a value to an exception or another object, without any change that a program could observe. A subclass or a suppressed exception would
 * appear in the program's logs, and a weak map would assign identity hashes.
 */
public final class Attachments {
    private static final int CAPACITY_MIN = 256;

    private static List<Entry> entries = new ArrayList<>();

    /** At this size, the list drops the entries of collected objects. */
    private static int capacity = CAPACITY_MIN;

    private static final class Entry extends WeakReference<Object> {
        final Object value;

        Entry(Object owner, Object value) {
            super(owner);
            this.value = value;
        }
    }

    private Attachments() {}

    /** @param value must not refer to its owner, which could otherwise never be collected */
    public static synchronized void put(Object owner, Object value) {
        Guest.beginOutside();
        try {
            if (entries.size() >= capacity) {
                List<Entry> alive = new ArrayList<>();
                for (Entry entry : entries) {
                    if (!entry.refersTo(null)) {
                        alive.add(entry);
                    }
                }
                entries = alive;
                capacity = CAPACITY_MIN + 2 * alive.size();
            }
            entries.add(new Entry(owner, value));
        } finally {
            Guest.endOutside();
        }
    }

    /** Returns the latest value of an object, or null if it has none. */
    public static synchronized @Nullable Object get(Object owner) {
        Guest.beginOutside();
        try {
            for (int index = entries.size() - 1; index >= 0; index--) {
                if (entries.get(index).refersTo(owner)) {
                    return entries.get(index).value;
                }
            }
            return null;
        } finally {
            Guest.endOutside();
        }
    }
}
