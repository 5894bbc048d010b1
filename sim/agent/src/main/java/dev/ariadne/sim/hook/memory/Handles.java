package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the variable behind a call of a {@code VarHandle}, of {@code Unsafe} or of an atomic class. The hooks must be disabled. */
public final class Handles {
    private static final Pattern VAR_HANDLE = Pattern.compile(
            "java\\.lang\\.invoke\\.VarHandle(Boolean|Byte|Char|Short|Int|Float|Long|Double|Reference)s\\$(\\w+)");

    private static final Pattern UPDATER = Pattern.compile(
            "java\\.util\\.concurrent\\.atomic\\.Atomic(Int|Long|Reference)\\w+\\$(\\w+Impl|CASUpdater)");

    private enum Kind {
        ATOMIC,
        ATOMIC_ARRAY,
        FIELD,
        STATIC_FIELD,
        ELEMENT,
        /** The handle was created before its class was initialized, which can differ between the runs of a JVM. */
        LAZY,
        UNKNOWN,
    }

    /**
     * Says where the objects of one class keep their facts.
     *
     * @param holder the offset of the array, of the class of a field, of the wrapped handle, or of an atomic's value
     * @param offset the offset at which the handle stores the offset of its field
     */
    private record Layout(Kind kind, char type, long holder, long offset) {}

    private static final Layout UNKNOWN = new Layout(Kind.UNKNOWN, 'L', 0, 0);

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            try {
                return layoutOf(type);
            } catch (InternalError missingField) {
                return UNKNOWN;
            }
        }
    };

    private static final ClassValue<Long> ARRAY_BASES = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
            try { // the type of the result depends on the JDK
                return (long) Privileged.LOOKUP
                        .unreflect(Guest.UNSAFE.getClass().getMethod("arrayBaseOffset", Class.class))
                        .invoke(Guest.UNSAFE, type);
            } catch (Throwable e) {
                throw Privileged.rethrow(e);
            }
        }
    };

    private Handles() {}

    private static Layout layoutOf(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        Matcher handle = VAR_HANDLE.matcher(type.getName());
        Matcher updater = UPDATER.matcher(type.getName());
        if (type == AtomicBoolean.class || type == AtomicInteger.class) {
            return new Layout(Kind.ATOMIC, 'I', offset(type, "value"), 0);
        } else if (type == AtomicLong.class || type == AtomicReference.class) {
            return new Layout(Kind.ATOMIC, type == AtomicLong.class ? 'J' : 'L', offset(type, "value"), 0);
        } else if (type == AtomicIntegerArray.class
                || type == AtomicLongArray.class
                || type == AtomicReferenceArray.class) {
            return new Layout(Kind.ATOMIC_ARRAY, 'L', offset(type, "array"), 0);
        } else if (type.getName().equals("java.lang.invoke.LazyInitializingVarHandle")) {
            return new Layout(Kind.LAZY, 'L', offset(type, "target"), 0);
        } else if (updater.matches()) {
            return new Layout(Kind.FIELD, typeOf(updater), offset(type, "cclass"), offset(type, "offset"));
        } else if (parent == null || !handle.matches()) {
            return parent == null ? UNKNOWN : layoutOf(parent);
        }
        return switch (handle.group(2)) {
            case "FieldInstanceReadWrite" ->
                new Layout(Kind.FIELD, typeOf(handle), offset(parent, "receiverType"), offset(parent, "fieldOffset"));
            case "FieldStaticReadWrite" ->
                new Layout(Kind.STATIC_FIELD, typeOf(handle), offset(parent, "base"), offset(parent, "fieldOffset"));
            case "Array" -> new Layout(Kind.ELEMENT, 'L', 0, 0);
            default -> UNKNOWN;
        };
    }

    private static char typeOf(Matcher name) {
        return name.group(1).equals("Long") ? 'J' : name.group(1).charAt(0);
    }

    private static long offset(Class<?> type, String field) {
        return Guest.UNSAFE.objectFieldOffset(type, field);
    }

    /** Returns whether an object is an atomic with a single value. */
    public static boolean isAtomic(Object object) {
        return object instanceof AtomicInteger
                || object instanceof AtomicLong
                || object instanceof AtomicBoolean
                || object instanceof AtomicReference;
    }

    /**
     * Returns null if the variable is unknown, or if the call will throw an exception.
     *
     * @param handle the receiver of the call
     * @param target the first argument, if that is not a value
     * @param index the argument that selects an element, or a negative number
     */
    public static @Nullable MemoryCell cellOf(Object handle, @Nullable Object target, long index) {
        Layout layout = LAYOUTS.get(handle.getClass());
        return switch (layout.kind) {
            case ATOMIC -> MemoryCell.ofField(handle, layout.holder, layout.type);
            case ATOMIC_ARRAY -> MemoryCell.ofElement(Guest.UNSAFE.getReference(handle, layout.holder), index);
            case FIELD ->
                target != null && ((Class<?>) Guest.UNSAFE.getReference(handle, layout.holder)).isInstance(target)
                        ? MemoryCell.ofField(target, Guest.UNSAFE.getLong(handle, layout.offset), layout.type)
                        : null;
            case STATIC_FIELD ->
                MemoryCell.ofField(
                        Guest.UNSAFE.getReference(handle, layout.holder),
                        Guest.UNSAFE.getLong(handle, layout.offset),
                        layout.type);
            case ELEMENT -> target != null && target.getClass().isArray() ? MemoryCell.ofElement(target, index) : null;
            case LAZY -> cellOf(Guest.UNSAFE.getReference(handle, layout.holder), target, index);
            case UNKNOWN -> null;
        };
    }

    /** Returns the variable of a call of {@code Unsafe}, or null if the call accesses an array with another type than that of its elements. */
    public static @Nullable MemoryCell cellAt(Object base, long offset, char descriptor) {
        Class<?> element = base.getClass().getComponentType();
        if (element == null) {
            return MemoryCell.ofField(base, offset, descriptor);
        }
        char actual = element.isPrimitive() ? element.descriptorString().charAt(0) : 'L';
        long bytes = offset - ARRAY_BASES.get(base.getClass());
        int scale = Guest.UNSAFE.arrayIndexScale(base.getClass());
        return MemoryCell.sizeOf(actual) == MemoryCell.sizeOf(descriptor) && bytes % scale == 0
                ? MemoryCell.ofElement(base, bytes / scale)
                : null;
    }
}
