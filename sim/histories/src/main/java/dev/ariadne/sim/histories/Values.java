package dev.ariadne.sim.histories;

import dev.ariadne.checker.history.RecordedValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives values the types that they have after a plan has been read. */
final class Values {
    private Values() {}

    /** Returns a copy in which every integer is a {@code Long}. Otherwise a read might not equal its write. */
    static @Nullable Object normalize(@Nullable Object value) {
        return widen(RecordedValues.copyOf(value));
    }

    private static @Nullable Object widen(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> wide = new LinkedHashMap<>();
            map.forEach((key, each) -> wide.put(widen(key), widen(each)));
            return wide;
        } else if (value instanceof Collection<?> elements) {
            Collection<@Nullable Object> wide = value instanceof Set<?> ? new LinkedHashSet<>() : new ArrayList<>();
            elements.forEach(each -> wide.add(widen(each)));
            return wide;
        }
        return RecordedValues.widen(value);
    }
}
