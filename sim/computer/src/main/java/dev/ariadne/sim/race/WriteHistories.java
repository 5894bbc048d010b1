package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.memory.MemoryCell;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the history of each variable of one run. It hashes no object, because assigning an identity hash would change the run. */
final class WriteHistories {
    private static final int ARRAY_GROUPS = 256;

    final WriteHistory.LatestWrites latest = new WriteHistory.LatestWrites();
    final WriteHistory.LatestWrites latestOfArrays = new WriteHistory.LatestWrites();

    /** The number of remembered writes. */
    int size;

    private final Map<Key, WriteHistory> ofFields = new HashMap<>();
    private final @Nullable WriteHistory[] ofElements = new WriteHistory[ARRAY_GROUPS];
    private final Map<String, Field> fields = new HashMap<>();

    private record Key(Class<?> type, boolean isStatic, long position) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.type == type && key.isStatic == isStatic && key.position == position;
        }

        @Override
        public int hashCode() {
            return 31 * type.getName().hashCode() + (int) position;
        }
    }

    /** A field as instructions name it. The declaring class is null if the latest class does not inherit it. */
    private static final class Field {
        @Nullable
        Class<?> latestType;

        @Nullable
        Class<?> declaring;

        long offset;
    }

    WriteHistory of(MemoryCell cell) {
        Object base = cell.base;
        if (base.getClass().isArray()) {
            int group = (int) (cell.position + 31L * Array.getLength(base)) & (ARRAY_GROUPS - 1);
            WriteHistory history = ofElements[group];
            if (history == null) {
                history = new WriteHistory();
                ofElements[group] = history;
            }
            return history;
        }
        Key key = base instanceof Class<?> type
                ? new Key(type, /* isStatic= */ true, cell.position)
                : new Key(base.getClass(), /* isStatic= */ false, cell.position);
        return ofFields.computeIfAbsent(key, any -> new WriteHistory());
    }

    void add(Write write) {
        latest.add(write);
        if (write.cell.base.getClass().isArray()) {
            latestOfArrays.add(write);
        }
        size += of(write.cell).add(write);
    }

    /** Returns the variable of an instruction, or null if it is unknown. See {@code MemoryHooks.field} for the parameters. */
    @Nullable
    MemoryCell cellOf(Object target, String name) {
        Field field = fields.computeIfAbsent(name, any -> new Field());
        boolean isStatic = target instanceof Class;
        Class<?> type = isStatic ? (Class<?>) target : target.getClass();
        if (type != field.latestType && (field.declaring == null || !field.declaring.isAssignableFrom(type))) {
            locate(field, type, name, isStatic);
        }
        field.latestType = type;
        return field.declaring == null
                ? null
                : MemoryCell.ofField(
                        isStatic ? field.declaring : target, field.offset, name.charAt(name.indexOf(':') + 1));
    }

    private static void locate(Field field, Class<?> type, String name, boolean isStatic) {
        int colon = name.indexOf(':');
        int dot = name.lastIndexOf('.', colon);
        Class<?> declaring = type;
        while (declaring != null && !declaring.getName().equals(name.substring(0, dot))) {
            declaring = declaring.getSuperclass();
        }
        field.declaring = declaring;
        if (declaring != null) {
            field.offset =
                    MemoryCell.offsetOf(declaring, name.substring(dot + 1, colon), name.substring(colon + 1), isStatic);
        }
    }

    void clear() {
        ofFields.clear();
        Arrays.fill(ofElements, null);
        size = 0;
    }
}
