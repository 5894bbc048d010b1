package dev.ariadne.checker.history;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Converts a client's values into values that a history can keep and compare with {@code equals}. */
@Internal
public final class RecordedValues {
    private RecordedValues() {}

    /**
     * Returns an immutable copy of a value. Sets and maps are copied deeply, and other collections and arrays become lists. A
     * {@code byte[]} or {@code ByteBuffer} becomes a string with one character per byte. An {@code Optional} becomes its content or
     * null. Any other value is returned as it is, so it must be immutable and implement {@code equals} and {@code hashCode}.
     */
    public static @Nullable Object copyOf(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return copyOf(optional.orElse(null));
        }
        if (value instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
        if (value instanceof ByteBuffer buffer) {
            return StandardCharsets.ISO_8859_1.decode(buffer.duplicate()).toString();
        }
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, each) -> copy.put(copyOf(key), copyOf(each)));
            return Collections.unmodifiableMap(copy);
        }
        List<@Nullable Object> elements = new ArrayList<>();
        if (value instanceof Collection<?> collection) {
            collection.forEach(each -> elements.add(copyOf(each)));
        } else if (value != null && value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) {
                elements.add(copyOf(Array.get(value, i)));
            }
        } else {
            return value;
        }
        return value instanceof Set<?>
                ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
                : Collections.unmodifiableList(elements);
    }

    /** Converts a {@code Byte}, {@code Short} or {@code Integer} to a {@code Long}, and returns any other value as it is. */
    public static @Nullable Object widen(@Nullable Object value) {
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        return value;
    }
}
