package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Saves and restores the fields of the objects of one class, apart from the cached hash of an enum and the stack of an exception. */
public final class InstanceFields {
    public final List<Field> fields = new ArrayList<>();

    /** @throws LinkageError if the type of a field is missing */
    public InstanceFields(Class<?> type) {
        for (Class<?> at = type; at != null && at != Enum.class; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && (at != Throwable.class || field.getType() == String.class)) {
                    fields.add(field);
                }
            }
        }
    }

    /** Returns the value of each field. A primitive is returned as a {@code Long} with its bits. */
    public @Nullable Object[] save(Object object) {
        @Nullable Object[] values = new @Nullable Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = StaticFields.read(object, Guest.UNSAFE.objectFieldOffset(fields.get(i)), size(i));
        }
        return values;
    }

    public void restore(Object object, @Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            StaticFields.write(object, Guest.UNSAFE.objectFieldOffset(fields.get(i)), size(i), values[i]);
        }
    }

    private int size(int index) {
        Class<?> type = fields.get(index).getType();
        return type.isPrimitive() ? StaticFields.size(type.descriptorString()) : 0;
    }
}
