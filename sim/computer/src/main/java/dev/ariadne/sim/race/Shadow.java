package dev.ariadne.sim.race;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The detector's state for one object. The reference is weak, because a program can observe the collection of its objects. */
final class Shadow extends WeakReference<Object> {
    private static final Variable[] NONE = new Variable[1];

    /** The join of the releases of all fields, and of those that name no field. */
    VectorClock ofAllFields = VectorClock.ZERO;

    VectorClock ofUnknownField = VectorClock.ZERO;

    /** The thread that has made the first checked access. */
    @Nullable
    ThreadAccesses creator;

    /** Identifies the object within its table. */
    int number;

    private @Nullable Variable[] table = NONE;
    private int size;

    /** A field, an array element, a monitor, or the whole state of an object of the JDK. */
    static final class Variable {
        final int key;
        VectorClock released = VectorClock.ZERO;

        @Nullable
        Access write;

        /** The reads since that write, without those that precede another one. A call that keeps the structure of a collection counts as a read. */
        final List<Access> reads = new ArrayList<>();

        Variable(int key) {
            this.key = key;
        }
    }

    /**
     * A checked access.
     *
     * @param stack null for most accesses, because it is expensive
     */
    record Access(
            ThreadAccesses thread,
            ThreadClock.Stamp stamp,
            SiteState site,
            @Nullable Throwable stack) {}

    Shadow(Object object) {
        super(object);
    }

    @Nullable
    Variable find(int key) {
        return table[slotIn(table, key)];
    }

    Variable add(int key) {
        if (2 * ++size > table.length) {
            @Nullable Variable[] larger = new Variable[4 * table.length];
            for (Variable each : table) {
                if (each != null) {
                    larger[slotIn(larger, each.key)] = each;
                }
            }
            table = larger;
        }
        Variable added = new Variable(key);
        table[slotIn(table, key)] = added;
        return added;
    }

    private static int slotIn(@Nullable Variable[] variables, int key) {
        for (int probe = (key * 0x9E3779B9) >>> 8; ; probe++) {
            int slot = probe & (variables.length - 1);
            Variable variable = variables[slot];
            if (variable == null || variable.key == key) {
                return slot;
            }
        }
    }
}
