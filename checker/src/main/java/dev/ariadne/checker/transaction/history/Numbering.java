package dev.ariadne.checker.transaction.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Numbers names in order of first use. Integers of any type are treated as {@code Long}. */
final class Numbering {
    /** The number of each small integer, plus 1. All other names are in {@link #others}. */
    private int[] small = new int[64];

    private static final int SMALL_MAX = 1 << 24;

    private final Map<@Nullable Object, Integer> others = new HashMap<>();
    private final List<@Nullable Object> names = new ArrayList<>();

    int number(@Nullable Object name) {
        if (name instanceof Long || name instanceof Integer || name instanceof Short || name instanceof Byte) {
            return number(((Number) name).longValue());
        }
        return other(name);
    }

    int number(long name) {
        if (name < 0 || name >= SMALL_MAX) {
            return other(name);
        }
        int index = (int) name;
        if (index >= small.length) {
            small = Arrays.copyOf(small, Math.max(index + 1, Math.min(SMALL_MAX, 2 * small.length)));
        }
        if (small[index] == 0) {
            names.add(name);
            small[index] = names.size();
        }
        return small[index] - 1;
    }

    private int other(@Nullable Object name) {
        Integer known = others.get(name);
        if (known != null) {
            return known;
        }
        names.add(name);
        others.put(name, names.size() - 1);
        return names.size() - 1;
    }

    @Nullable
    Object name(int number) {
        return names.get(number);
    }

    int size() {
        return names.size();
    }
}
