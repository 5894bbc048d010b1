package dev.ariadne.sim.race;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest writes of the variables of one run. Every thread sees a forgotten write, and the writes behind the final fields of its value. */
final class WriteHistories {
    /** Higher values let a read miss more writes, and need more memory. */
    private static final int WRITES_MAX = 8;

    private static final int VARIABLES_MAX = 100_000;

    static final class Write {
        final Shadow.Access access;
        final long nanos;
        final @Nullable Object overwritten;
        final @Nullable Object stored;

        /** The past of the writer, if the stored object may have final fields that the detector cannot see. */
        final @Nullable VectorClock behindFinalFields;

        /** The first read of each thread that has seen this write. */
        final List<Shadow.Access> seenBy = new ArrayList<>(0);

        /** The threads that keep reading the overwritten value. */
        final List<ThreadClock> missedBy = new ArrayList<>(0);

        Write(
                Shadow.Access access,
                long nanos,
                @Nullable Object overwritten,
                @Nullable Object stored,
                @Nullable VectorClock behindFinalFields) {
            this.access = access;
            this.nanos = nanos;
            this.overwritten = overwritten;
            this.stored = stored;
            this.behindFinalFields = behindFinalFields;
        }
    }

    private ShadowTable objects = new ShadowTable();

    /** The numbers of the fields that have a history in any object, so that a read of another field needs no lookup. */
    private final BitSet writtenFields = new BitSet();

    /** The writes that no read may miss, even in a race. */
    private VectorClock shown = VectorClock.ZERO;

    void showToAll(VectorClock past) {
        shown = shown.join(past);
    }

    boolean isShownToAll(Write write) {
        return ThreadClock.includes(shown, write.access);
    }

    void forget(List<Write> writes) {
        for (Write write : writes) {
            if (write.behindFinalFields != null) {
                showToAll(write.behindFinalFields);
            }
        }
        writes.clear();
    }

    void forgetElements(Object array) {
        Shadow shadow = objects.created == 0 ? null : objects.find(array);
        if (shadow != null) {
            for (Shadow.Variable element : shadow.removeAll()) {
                if (element != null && element.history != null) {
                    forget(element.history);
                }
            }
        }
    }

    boolean mayHaveField(int number) {
        return writtenFields.get(number);
    }

    /** Returns the writes of a variable, the oldest first, or null if none is known. */
    @Nullable
    List<Write> find(Object base, int key) {
        Shadow shadow = objects.created == 0 ? null : objects.find(base);
        Shadow.Variable variable = shadow == null ? null : shadow.find(key);
        return variable == null || variable.history == null || variable.history.isEmpty() ? null : variable.history;
    }

    void add(Object base, int key, Write write) {
        if (objects.created >= VARIABLES_MAX) {
            clear();
        }
        if (!base.getClass().isArray()) {
            writtenFields.set(key);
        }
        Shadow.Variable variable = objects.variableOf(objects.of(base), key);
        if (variable.history == null) {
            variable.history = new ArrayList<>(2);
        } else if (variable.history.size() == WRITES_MAX) {
            forget(variable.history.subList(0, 1));
        }
        variable.history.add(write);
    }

    void clear() {
        shown = VectorClock.ZERO;
        if (objects.created > 0) {
            objects = new ShadowTable();
            writtenFields.clear();
        }
    }
}
