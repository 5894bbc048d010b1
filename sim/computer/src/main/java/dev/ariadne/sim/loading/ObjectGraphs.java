package dev.ariadne.sim.loading;

import dev.ariadne.sim.hook.classes.InstanceFields;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares and searches the objects of a program by their fields. It calls no code of the program and requests no identity hash, because either
 * would change the run.
 */
final class ObjectGraphs {
    /** Bounds each search, which also ends it in a cycle. Constants and their tables are much smaller. */
    private static final int OBJECTS_MAX = 2_000;

    /** The objects of these types belong to the JVM, or have fields that reflection hides. */
    private static final List<Class<?>> OPAQUE = List.of(
            Class.class,
            ClassLoader.class,
            Module.class,
            Thread.class,
            ThreadLocal.class,
            Reference.class,
            AccessibleObject.class,
            MethodHandle.class);

    private final Map<Class<?>, Optional<InstanceFields>> known = new HashMap<>();

    /** Returns the fields of a class's objects, unless they cannot be read. */
    synchronized Optional<InstanceFields> fieldsOf(Class<?> type) {
        return known.computeIfAbsent(type, any -> {
            try {
                return OPAQUE.stream().anyMatch(opaque -> opaque.isAssignableFrom(type))
                        ? Optional.empty()
                        : Optional.of(new InstanceFields(type));
            } catch (LinkageError e) {
                return Optional.empty();
            }
        });
    }

    /**
     * Returns whether two objects differ only in their identities.
     *
     * @param isConstant if it is not null, the objects must also be immutable, which they are if it accepts each of their fields
     */
    boolean areEqual(Object first, Object second, @Nullable Predicate<Field> isConstant) {
        List<@Nullable Object> pairs = new ArrayList<>(List.of(first, second));
        for (int at = 0; at < pairs.size(); at += 2) {
            Object one = pairs.get(at);
            Object other = pairs.get(at + 1);
            if (one != other
                    && (one == null
                            || other == null
                            || one.getClass() != other.getClass()
                            || at > 2 * OBJECTS_MAX
                            || !addParts(one, other, isConstant, pairs))) {
                return false;
            }
        }
        return true;
    }

    /** Adds the corresponding references of two objects to a list. Returns false if the objects differ otherwise, or are mutable but must not be. */
    private boolean addParts(
            Object one, Object other, @Nullable Predicate<Field> isConstant, List<@Nullable Object> pairs) {
        Class<?> type = one.getClass();
        if (type == String.class || type == BigDecimal.class || type == BigInteger.class) {
            return one.equals(other); // their fields include caches
        } else if (type.isArray()) {
            int length = java.lang.reflect.Array.getLength(one);
            return (isConstant == null || length == 0) && addElements(one, other, pairs);
        }
        InstanceFields layout = one instanceof Enum ? null : fieldsOf(type).orElse(null);
        if (layout == null) {
            return false;
        }
        boolean isFrozen = type.getName().startsWith("java.util.ImmutableCollections$");
        @Nullable Object[] values = layout.save(one);
        @Nullable Object[] otherValues = layout.save(other);
        for (int i = 0; i < values.length; i++) {
            Field field = layout.fields.get(i);
            if (isConstant != null && !isFrozen && !isConstant.test(field)) {
                return false;
            } else if (field.getType().isPrimitive()
                    || (isFrozen && field.getType().isArray())) {
                if (!addElements(values[i], otherValues[i], pairs)) {
                    return false;
                }
            } else {
                pairs.addAll(Arrays.asList(values[i], otherValues[i]));
            }
        }
        return true;
    }

    /** Like {@link #addParts}, for two arrays or two primitive values. */
    private static boolean addElements(@Nullable Object one, @Nullable Object other, List<@Nullable Object> pairs) {
        if (!(one instanceof Object[] elements && other instanceof Object[] others)) {
            return Objects.deepEquals(one, other);
        }
        for (int i = 0; i < Math.min(elements.length, others.length); i++) {
            pairs.addAll(Arrays.asList(elements[i], others[i]));
        }
        return elements.length == others.length;
    }

    /** Returns whether an object refers to one of the targets, directly or through other objects. */
    boolean reaches(Object start, List<?> targets) {
        ArrayDeque<Object> open = new ArrayDeque<>(List.of(start));
        for (int visited = 0; visited < OBJECTS_MAX && !open.isEmpty(); visited++) {
            Object object = open.remove();
            @Nullable
            Object[] parts = object instanceof Object[] elements
                    ? elements
                    : fieldsOf(object.getClass())
                            .map(layout -> layout.save(object))
                            .orElse(new Object[0]);
            for (Object part : parts) {
                if (targets.stream().anyMatch(target -> target == part)) {
                    return true;
                } else if (part != null && !(part instanceof Long || part instanceof String || part instanceof Enum)) {
                    open.add(part);
                }
            }
        }
        return false;
    }
}
