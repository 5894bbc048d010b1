package dev.ariadne.checker.model;

import dev.ariadne.checker.edn.EdnWriter;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Formats values for reports. */
@Internal
public final class Values {
    private Values() {}

    /** Returns a value as EDN, or its {@code toString} if EDN cannot represent it. */
    public static String print(@Nullable Object value) {
        try {
            return EdnWriter.print(value);
        } catch (IllegalArgumentException noForm) {
            return String.valueOf(value);
        }
    }
}
