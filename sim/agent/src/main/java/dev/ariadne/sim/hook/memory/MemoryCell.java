package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.StaticOffsets;
import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** Reads and writes a field or an array element without running code of the program. */
public final class MemoryCell {
    /** The position of the cell that stands for a whole object. That cell has no value. */
    public static final long WHOLE = -1;

    /** The object, the array, or the class that declares a static field. */
    public final Object base;

    /** The offset of a field, or the index of an element. */
    public final long position;

    /** See {@link #sizeOf}. */
    private final char type;

    private MemoryCell(Object base, long position, char type) {
        this.base = base;
        this.position = position;
        this.type = type;
    }

    /** Returns one descriptor for all primitive types of one size, and another one for all references. */
    static char sizeOf(char descriptor) {
        return switch (descriptor) {
            case 'Z', 'B' -> 'B';
            case 'C', 'S' -> 'S';
            case 'I', 'F' -> 'I';
            case 'J', 'D' -> 'J';
            default -> 'L';
        };
    }

    /** Returns the offset of a field in its object, or in its class if the field is static. */
    public static long offsetOf(Class<?> declaring, String name, String descriptor, boolean isStatic) {
        return isStatic
                ? StaticOffsets.of(declaring, name, descriptor)
                : Guest.UNSAFE.objectFieldOffset(declaring, name);
    }

    /** @param descriptor the first character of the descriptor of the field's type */
    public static MemoryCell ofField(Object base, long offset, char descriptor) {
        return new MemoryCell(base, offset, sizeOf(descriptor));
    }

    /** Returns null if the index is out of bounds. */
    public static @Nullable MemoryCell ofElement(Object array, long index) {
        return index < 0 || index >= Array.getLength(array)
                ? null
                : new MemoryCell(array, index, array instanceof Object[] ? 'L' : '[');
    }

    public static MemoryCell ofWhole(Object object) {
        return new MemoryCell(object, WHOLE, 'L');
    }

    public boolean isReference() {
        return type == 'L';
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(MemoryCell other) {
        return base == other.base && position == other.position && type == other.type;
    }

    /** Returns a reference, or a primitive value in a form that {@link #set} accepts. */
    public @Nullable Object get() {
        if (base instanceof Object[] references) {
            return references[(int) position];
        }
        return switch (type) {
            case '[' -> Array.get(base, (int) position);
            case 'B' -> Byte.valueOf(Guest.UNSAFE.getByte(base, position));
            case 'S' -> Short.valueOf(Guest.UNSAFE.getShort(base, position));
            case 'I' -> Integer.valueOf(Guest.UNSAFE.getInt(base, position));
            case 'J' -> Long.valueOf(Guest.UNSAFE.getLong(base, position));
            default -> Guest.UNSAFE.getReference(base, position);
        };
    }

    /** For a primitive field, null stands for the default value. */
    public void set(@Nullable Object value) {
        if (base.getClass().isArray()) {
            Array.set(base, (int) position, value);
        } else if (isReference()) {
            Guest.UNSAFE.putReference(base, position, value);
        } else {
            long bits = value == null ? 0 : ((Number) value).longValue();
            switch (type) {
                case 'B' -> Guest.UNSAFE.putByte(base, position, (byte) bits);
                case 'S' -> Guest.UNSAFE.putShort(base, position, (short) bits);
                case 'I' -> Guest.UNSAFE.putInt(base, position, (int) bits);
                default -> Guest.UNSAFE.putLong(base, position, bits);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean holds(@Nullable Object value) {
        Object current = get();
        return (isReference() || current == null) ? current == value : current.equals(value);
    }
}
