package dev.ariadne.sim.debug;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Handles the values that can move from one process to another, because they contain no object of a program's class. These are primitives, strings
 * and similar values of the JDK, and the JDK's atomics and collections of such values.
 */
final class PortableValues {
    /** Ends the descent into a collection that contains itself. */
    private static final int DEPTH_MAX = 8;

    private PortableValues() {}

    /** Returns whether an object is one of the JDK's collections or atomics. */
    static boolean isContainer(@Nullable Object value) {
        return value != null
                && value.getClass().getClassLoader() == null
                && (value instanceof Collection
                        || value instanceof Map
                        || value.getClass().getName().startsWith("java.util.concurrent.atomic."));
    }

    /** Returns a text that is equal for equal contents, or nothing if the value is not portable. */
    static Optional<String> describe(@Nullable Object value) {
        try {
            return Optional.ofNullable(describe(value, 0));
        } catch (RuntimeException changedMeanwhile) {
            return Optional.empty();
        }
    }

    private static @Nullable String describe(@Nullable Object value, int depth) {
        if (value == null) {
            return "null";
        } else if (value.getClass().getClassLoader() != null || depth > DEPTH_MAX) {
            return null;
        } else if (value instanceof String text) {
            return '"' + text + '"';
        } else if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        } else if (value instanceof AtomicReference<?> reference) {
            return describe(reference.get(), depth + 1);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            String key = describe(entry.getKey(), depth + 1);
            String mapped = describe(entry.getValue(), depth + 1);
            return key == null || mapped == null ? null : key + "=" + mapped;
        } else if (value instanceof Map<?, ?> map) {
            return describeAll(map.entrySet(), depth, "{", "}");
        } else if (value instanceof Collection<?> elements) {
            return describeAll(elements, depth, "[", "]");
        }
        boolean isPlain = value instanceof Number
                || value.getClass()
                        .getName()
                        .matches("java\\.(lang\\.(Boolean|Character)|time\\.\\w+|util\\.UUID|.*\\.AtomicBoolean)");
        return isPlain && !(value instanceof Clock) ? value.toString() : null;
    }

    private static @Nullable String describeAll(Collection<?> elements, int depth, String open, String close) {
        List<String> texts = new ArrayList<>();
        for (Object element : elements) {
            String text = describe(element, depth + 1);
            if (text == null) {
                return null;
            }
            texts.add(text);
        }
        if (elements instanceof Set) {
            texts.sort(null);
        }
        return open + String.join(", ", texts) + close;
    }

    /** Gives a container the contents of another one. Returns false if their types differ, or if the container cannot change. */
    @SuppressWarnings("unchecked")
    static boolean copyContents(@Nullable Object from, @Nullable Object to) {
        try {
            if (!isContainer(to)) {
                return false;
            } else if (from instanceof Map<?, ?> source && to instanceof Map<?, ?> target) {
                target.clear();
                ((Map<Object, Object>) target).putAll(source);
            } else if (from instanceof Collection<?> source && to instanceof Collection<?> target) {
                target.clear();
                ((Collection<Object>) target).addAll(source);
            } else if (from instanceof AtomicLong source && to instanceof AtomicLong target) {
                target.set(source.get());
            } else if (from instanceof AtomicInteger source && to instanceof AtomicInteger target) {
                target.set(source.get());
            } else if (from instanceof AtomicBoolean source && to instanceof AtomicBoolean target) {
                target.set(source.get());
            } else if (from instanceof AtomicReference<?> source && to instanceof AtomicReference<?> target) {
                ((AtomicReference<Object>) target).set(source.get());
            } else if (from instanceof LongAdder source && to instanceof LongAdder target) {
                target.add(source.sum() - target.sum());
            } else {
                return false;
            }
            return true;
        } catch (RuntimeException rejected) {
            return false;
        }
    }
}
