package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/** Saves, restores and clears the static fields of a reusable class, without loading the types of those fields. */
public final class StaticFields {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private final Class<?> type;
    private final String[] names;
    private final String[] descriptors;
    private final long[] offsets;

    /** Size of each primitive field in bytes, and 0 for a reference. */
    private final int[] sizes;

    private final long stateOffset;
    private @Nullable MethodHandle check;

    /** The offsets in the class that {@link #copyTo} receives. Finding them takes quadratic time, and each reflective access makes a copy. */
    private long @Nullable [] copyOffsets;

    /** @param type a class whose shape {@linkplain ClassShape#hasCheck has a check} */
    public StaticFields(Class<?> type) {
        this.type = type;
        Map<String, String> fields = Objects.requireNonNull(ProgramLoaders.shape(type)).staticFields;
        names = fields.keySet().toArray(new String[0]);
        descriptors = fields.values().toArray(new String[0]);
        offsets = new long[names.length];
        sizes = new int[names.length];
        int index = 0;
        for (String descriptor : descriptors) {
            offsets[index] = StaticOffsets.of(type, names[index], descriptor);
            sizes[index++] = size(descriptor);
        }
        stateOffset = stateOffset(type);
    }

    /** Returns the size of a primitive type in bytes, and 0 for a reference. */
    static int size(String descriptor) {
        return switch (descriptor.charAt(0)) {
            case 'Z', 'B' -> Byte.BYTES;
            case 'C', 'S' -> Short.BYTES;
            case 'I', 'F' -> Integer.BYTES;
            case 'J', 'D' -> Long.BYTES;
            default -> 0;
        };
    }

    static long stateOffset(Class<?> type) {
        return StaticOffsets.of(type, ClassShape.STATE, "Ljava/lang/Object;");
    }

    /** Returns the offset of one of the {@linkplain ClassShape#staticFields static fields} of a program class. */
    static long offset(Class<?> type, String name) {
        ClassShape shape = Objects.requireNonNull(ProgramLoaders.shape(type));
        return StaticOffsets.of(type, name, Objects.requireNonNull(shape.staticFields.get(name)));
    }

    /** Initializes the class if necessary. */
    public void initialize() {
        if (InitHooks.isReady(UNSAFE.getReference(type, stateOffset))) {
            return;
        }
        try {
            check().invokeExact();
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    private MethodHandle check() throws ReflectiveOperationException {
        if (check == null) {
            Guest.beginOutside();
            try {
                check = Privileged.LOOKUP.findStatic(type, ClassShape.CHECK, MethodType.methodType(void.class));
            } finally {
                Guest.endOutside();
            }
        }
        return check;
    }

    /** Sets the value that {@link InitHooks#isReady} receives for this class. */
    public void mark(@Nullable Object state) {
        UNSAFE.putReference(type, stateOffset, state);
    }

    public @Nullable Object[] save() {
        @Nullable Object[] values = new @Nullable Object[offsets.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = read(i);
        }
        return values;
    }

    public void restore(@Nullable Object[] values) {
        for (int i = 0; i < offsets.length; i++) {
            write(type, offsets[i], sizes[i], values[i]);
        }
    }

    /** Returns the names of the fields, in the order of {@link #save}. */
    public List<String> names() {
        return List.of(names);
    }

    /** Returns the class to the state that it had before it was initialized. */
    public void clear() {
        for (int i = 0; i < offsets.length; i++) {
            write(type, offsets[i], sizes[i], null);
        }
        mark(null);
    }

    /** Drops the references in the static fields of a generated class that no process will use again. */
    public static void release(Class<?> type) {
        ClassShape shape = ProgramLoaders.shape(type);
        if (shape == null || UNSAFE.shouldBeInitialized(type)) {
            return;
        }
        for (Map.Entry<String, String> field : shape.staticFields.entrySet()) {
            if (field.getValue().length() > 1) {
                UNSAFE.putReference(type, offset(type, field.getKey()), null);
            }
        }
    }

    /** Copies the values to the fields of the same names in another class, which must be the same class in every call. */
    public void copyTo(Class<?> other) {
        if (copyOffsets == null) {
            long[] found = new long[offsets.length];
            for (int i = 0; i < found.length; i++) {
                found[i] = StaticOffsets.of(other, names[i], descriptors[i]);
            }
            copyOffsets = found;
        }
        for (int i = 0; i < offsets.length; i++) {
            write(other, copyOffsets[i], sizes[i], read(i));
        }
    }

    private @Nullable Object read(int index) {
        return read(type, offsets[index], sizes[index]);
    }

    /** Returns a reference, or the bits of a primitive as a {@code Long}. */
    static @Nullable Object read(Object base, long offset, int size) {
        return switch (size) {
            case Byte.BYTES -> (Object) (long) UNSAFE.getByte(base, offset);
            case Short.BYTES -> (Object) (long) UNSAFE.getShort(base, offset);
            case Integer.BYTES -> (Object) (long) UNSAFE.getInt(base, offset);
            case Long.BYTES -> (Object) UNSAFE.getLong(base, offset);
            default -> UNSAFE.getReference(base, offset);
        };
    }

    static void write(Object base, long offset, int size, @Nullable Object value) {
        long bits = size == 0 || value == null ? 0 : (Long) value;
        switch (size) {
            case Byte.BYTES -> UNSAFE.putByte(base, offset, (byte) bits);
            case Short.BYTES -> UNSAFE.putShort(base, offset, (short) bits);
            case Integer.BYTES -> UNSAFE.putInt(base, offset, (int) bits);
            case Long.BYTES -> UNSAFE.putLong(base, offset, bits);
            default -> UNSAFE.putReference(base, offset, value);
        }
    }
}
