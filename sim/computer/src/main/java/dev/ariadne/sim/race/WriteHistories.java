package dev.ariadne.sim.race;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest writes of the variables of one run. Forgetting a write is always safe, because every thread then sees it. */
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

    boolean mayHaveField(int number) {
        return writtenFields.get(number);
    }

    /** Returns the writes of a variable, the oldest first, or null if none is known. The caller may clear the list. */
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
            variable.history.remove(0);
        }
        variable.history.add(write);
    }

    void clear() {
        if (objects.created > 0) {
            objects = new ShadowTable();
            writtenFields.clear();
        }
    }
}
