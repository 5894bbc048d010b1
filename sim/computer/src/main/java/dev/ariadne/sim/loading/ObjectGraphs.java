package dev.ariadne.sim.loading;

import dev.ariadne.sim.hook.classes.InstanceFields;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares and searches the objects of a program by their fields. It calls no code of the program and requests no identity hash, because either
 * would change the run.
 */
final class ObjectGraphs {
    /** Bounds each search, which also ends it in a cycle. Constants and their tables are much smaller. */
    private static final int OBJECTS_MAX = 2_000;

    /** Each process computes a checksum of each static field. A lower value misses more changes deep inside large objects. */
    private static final int CHECKSUM_OBJECTS_MAX = 300;

    /** A checksum includes the fields of the classes in these packages. */
    private static final Set<String> TRANSPARENT =
            Set.of("java.lang", "java.time", "java.util", "java.util.concurrent.atomic");

    /** The primitive fields of the JDK's collections that describe their contents. */
    private static final Set<String> CONTENT_FIELDS = Set.of("size", "count", "baseCount", "elements");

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

    /** Returns whether two objects differ only in their identities. */
    boolean areEqual(Object first, Object second) {
        List<@Nullable Object> pairs = new ArrayList<>(List.of(first, second));
        for (int at = 0; at < pairs.size(); at += 2) {
            Object one = pairs.get(at);
            Object other = pairs.get(at + 1);
            if (one != other
                    && (one == null
                            || other == null
                            || one.getClass() != other.getClass()
                            || at > 2 * OBJECTS_MAX
                            || !addParts(one, other, pairs))) {
                return false;
            }
        }
        return true;
    }

    /** Adds the corresponding references of two objects to a list. Returns false if the objects differ otherwise. */
    private boolean addParts(Object one, Object other, List<@Nullable Object> pairs) {
        Class<?> type = one.getClass();
        if (isValue(one)) {
            return one.equals(other); // their fields include caches
        } else if (type.isArray()) {
            return addElements(one, other, pairs);
        }
        InstanceFields layout = one instanceof Enum ? null : fieldsOf(type).orElse(null);
        if (layout == null) {
            return false;
        }
        @Nullable Object[] values = layout.save(one);
        @Nullable Object[] otherValues = layout.save(other);
        for (int i = 0; i < values.length; i++) {
            if (layout.fields.get(i).getType().isPrimitive()) {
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

    private static boolean isValue(Object object) {
        return object instanceof String
                || object.getClass() == BigDecimal.class
                || object.getClass() == BigInteger.class;
    }

    /**
     * Returns whether an object and all objects that it refers to are immutable.
     *
     * @param hasConstantElements tests a field that holds an array. A blank array is never constant, because it is a buffer.
     */
    boolean isImmutable(Object start, Predicate<Field> isConstant, Predicate<Field> hasConstantElements) {
        List<Object> reached = new ArrayList<>(List.of(start));
        for (int at = 0; at < reached.size(); at++) {
            Object object = reached.get(at);
            if (at > OBJECTS_MAX || (object.getClass().isArray() && Array.getLength(object) > 0)) {
                return false;
            } else if (isValue(object) || object instanceof Enum || object instanceof Class) {
                continue;
            }
            InstanceFields layout = fieldsOf(object.getClass()).orElse(null);
            if (layout == null) {
                return false;
            }
            boolean isFrozen = object.getClass().getName().startsWith("java.util.ImmutableCollections$");
            @Nullable Object[] values = layout.save(object);
            for (int i = 0; i < values.length; i++) {
                Field field = layout.fields.get(i);
                Object value = values[i];
                if (!isFrozen && !isConstant.test(field)) {
                    return false;
                } else if (value != null
                        && field.getType().isArray()
                        && (isFrozen || (!isBlank(value) && hasConstantElements.test(field)))) {
                    Arrays.stream(partsOf(value)).forEach(element -> addNew(reached, element));
                } else if (!field.getType().isPrimitive()) {
                    addNew(reached, value);
                }
            }
        }
        return true;
    }

    private static boolean isBlank(Object array) {
        return Objects.deepEquals(
                array, Array.newInstance(array.getClass().getComponentType(), Array.getLength(array)));
    }

    /**
     * Returns a checksum of the contents of some values. It ignores the bookkeeping of the JDK's collections, and the insides of other libraries'
     * objects such as loggers, because both change when they are only read.
     */
    long checksum(List<@Nullable Object> values, Predicate<Class<?>> isOfProject) {
        List<Object> reached = new ArrayList<>();
        reached.add(values.toArray());
        long sum = 0;
        for (int at = 0; at < Math.min(reached.size(), CHECKSUM_OBJECTS_MAX); at++) {
            Object object = reached.get(at);
            Class<?> type = object.getClass();
            String home = type.getPackageName();
            boolean isCollection = (home.equals("java.util") || home.equals("java.util.concurrent"))
                    && (Collection.class.isAssignableFrom(type.getNestHost())
                            || Map.class.isAssignableFrom(type.getNestHost())
                            || type.getNestHost() == Collections.class);
            if (type.isArray() && !(object instanceof Object[])) {
                sum = 31 * sum + Arrays.deepHashCode(new Object[] {object});
                continue;
            } else if (!type.isArray() && !isCollection) {
                sum = 31 * sum + (type.isHidden() ? 1 : type.getName().hashCode());
                if (!TRANSPARENT.contains(home) && !isOfProject.test(type)) {
                    continue;
                }
            }
            @Nullable Object[] parts = partsOf(object);
            List<Field> fields = fieldsOf(type).map(layout -> layout.fields).orElse(List.of());
            for (int i = 0; i < parts.length; i++) {
                Object part = parts[i];
                if (part == null
                        || (isCollection
                                && fields.get(i).getType().isPrimitive()
                                && !CONTENT_FIELDS.contains(fields.get(i).getName()))) {
                    continue;
                }
                if (part instanceof Enum<?> constant) {
                    sum = 31 * sum + constant.name().hashCode();
                } else if (isValue(part) || part instanceof Long || part instanceof Integer) {
                    sum = 31 * sum + part.hashCode() + 1;
                } else if (reached.size() < CHECKSUM_OBJECTS_MAX) {
                    addNew(reached, part);
                }
            }
        }
        return sum;
    }

    /** Replaces the references to an object in all objects that it reaches. */
    void redirect(Object from, Object to) {
        List<Object> reached = new ArrayList<>(List.of(from));
        for (int at = 0; at < Math.min(reached.size(), OBJECTS_MAX); at++) {
            Object object = reached.get(at);
            @Nullable Object[] parts = partsOf(object);
            for (int i = 0; i < parts.length; i++) {
                Object part = parts[i];
                if (part == from) {
                    parts[i] = to;
                    fieldsOf(object.getClass()).orElseThrow().restore(object, parts);
                } else if (!(part instanceof Long || part instanceof String || part instanceof Enum)) {
                    addNew(reached, part);
                }
            }
        }
    }

    /** Returns an array of references itself, or the values of an object's fields. */
    private @Nullable Object[] partsOf(Object object) {
        return object instanceof Object[] elements
                ? elements
                : fieldsOf(object.getClass()).map(layout -> layout.save(object)).orElse(new Object[0]);
    }

    private static void addNew(List<Object> objects, @Nullable Object object) {
        for (Object known : objects) {
            if (known == object) {
                return;
            }
        }
        if (object != null) {
            objects.add(object);
        }
    }

    /**
     * Returns whether an object refers to one of the targets, directly or through other objects.
     *
     * @param type a class of all targets. Only its instances are compared with them, because an enum can have a hundred constants and use hundreds of
     *     classes, as Kafka's {@code ApiMessageType} does.
     */
    boolean reaches(Object start, Class<?> type, List<?> targets) {
        ArrayDeque<Object> open = new ArrayDeque<>(List.of(start));
        for (int visited = 0; visited < OBJECTS_MAX && !open.isEmpty(); visited++) {
            for (Object part : partsOf(open.remove())) {
                if (type.isInstance(part) && targets.stream().anyMatch(target -> target == part)) {
                    return true;
                } else if (part != null && !(part instanceof Long || part instanceof String || part instanceof Enum)) {
                    open.add(part);
                }
            }
        }
        return false;
    }
}
