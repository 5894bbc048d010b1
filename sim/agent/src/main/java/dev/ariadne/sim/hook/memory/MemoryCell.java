package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.StaticOffsets;
import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** Reads and writes a field or an array element without running code of the program. */
public final class MemoryCell {
    /** The object, the array, or the class that declares a static field. */
    public final Object base;

    /** The offset of a field, or the index of an element. */
    private final long position;

    /** The first character of the type's descriptor. */
    private final char type;

    private MemoryCell(Object base, long position, String descriptor) {
        this.base = base;
        this.position = position;
        type = descriptor.charAt(0);
    }

    /** Returns the offset of a field in its object, or in its class if the field is static. */
    public static long offsetOf(Class<?> declaring, String name, String descriptor, boolean isStatic) {
        return isStatic
                ? StaticOffsets.of(declaring, name, descriptor)
                : Guest.UNSAFE.objectFieldOffset(declaring, name);
    }

    public static MemoryCell ofField(Object base, long offset, String descriptor) {
        return new MemoryCell(base, offset, descriptor);
    }

    /** Returns null if the index is out of bounds. */
    public static @Nullable MemoryCell ofElement(Object array, int index) {
        return index < 0 || index >= Array.getLength(array)
                ? null
                : new MemoryCell(array, index, array instanceof Object[] ? "L" : "I");
    }

    public boolean isReference() {
        return type == 'L' || type == '[';
    }

    /** Returns a reference, or a primitive value in a form that {@link #set} accepts. */
    public @Nullable Object get() {
        if (base.getClass().isArray()) {
            return Array.get(base, (int) position);
        }
        return switch (type) {
            case 'Z', 'B' -> Byte.valueOf(Guest.UNSAFE.getByte(base, position));
            case 'C', 'S' -> Short.valueOf(Guest.UNSAFE.getShort(base, position));
            case 'I', 'F' -> Integer.valueOf(Guest.UNSAFE.getInt(base, position));
            case 'J', 'D' -> Long.valueOf(Guest.UNSAFE.getLong(base, position));
            default -> Guest.UNSAFE.getReference(base, position);
        };
    }

    public void set(@Nullable Object value) {
        if (base.getClass().isArray()) {
            Array.set(base, (int) position, value);
        } else if (isReference()) {
            Guest.UNSAFE.putReference(base, position, value);
        } else if (value instanceof Byte bits) {
            Guest.UNSAFE.putByte(base, position, bits);
        } else if (value instanceof Short bits) {
            Guest.UNSAFE.putShort(base, position, bits);
        } else if (value instanceof Integer bits) {
            Guest.UNSAFE.putInt(base, position, bits);
        } else if (value instanceof Long bits) {
            Guest.UNSAFE.putLong(base, position, bits);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean holds(@Nullable Object value) {
        Object current = get();
        return (isReference() || current == null) ? current == value : current.equals(value);
    }
}
