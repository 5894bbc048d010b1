package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.memory.MemoryCell;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The values of the fields of one of the JDK's collections, without the final fields and without the nodes. */
final class Snapshot {
    private static final ClassValue<List<Slot>> SLOTS = new ClassValue<>() {
        @Override
        protected List<Slot> computeValue(Class<?> type) {
            List<Slot> slots = new ArrayList<>();
            for (Class<?> at = type; at != null; at = at.getSuperclass()) {
                for (Field field : at.getDeclaredFields()) {
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0) {
                        String descriptor = field.getType().descriptorString();
                        long offset = MemoryCell.offsetOf(at, field.getName(), descriptor, /* isStatic= */ false);
                        slots.add(new Slot(offset, descriptor.charAt(0)));
                    }
                }
            }
            return slots;
        }
    };

    private final List<Value> values = new ArrayList<>();

    private record Slot(long offset, char type) {}

    private record Value(MemoryCell cell, @Nullable Object value) {}

    private Snapshot(Object object, boolean isBlank) {
        for (Slot slot : SLOTS.get(object.getClass())) {
            MemoryCell cell = MemoryCell.ofField(object, slot.offset, slot.type);
            values.add(new Value(cell, isBlank ? null : cell.get()));
        }
    }

    /** Returns the state of an object before its constructor. */
    static Snapshot ofBlank(Object collection) {
        return new Snapshot(collection, /* isBlank= */ true);
    }

    /** Returns null unless the collection is empty. This method runs no code of the program. */
    static @Nullable Snapshot ofEmpty(Object collection) {
        Object storage = collection instanceof HashSet
                ? Privileged.field(collection, HashSet.class, "map")
                : collection instanceof TreeSet ? Privileged.field(collection, TreeSet.class, "m") : collection;
        boolean isEmpty = storage != null
                && ObjectKind.of(storage) == ObjectKind.COLLECTION
                && (storage instanceof Map<?, ?> map
                        ? map.isEmpty()
                        : storage instanceof BitSet bits ? bits.isEmpty() : ((Collection<?>) storage).isEmpty());
        return isEmpty ? new Snapshot(Objects.requireNonNull(storage), /* isBlank= */ false) : null;
    }

    /** Stores the values, and returns the action that restores the current ones. A field that is written meanwhile, such as a cached view, keeps its new value. */
    Runnable apply() {
        List<Runnable> undo = new ArrayList<>();
        for (Value old : values) {
            Object current = old.cell.get();
            old.cell.set(old.value);
            Object applied = old.cell.get();
            undo.add(() -> {
                if (old.cell.holds(applied)) {
                    old.cell.set(current);
                }
            });
        }
        return () -> undo.forEach(Runnable::run);
    }
}
