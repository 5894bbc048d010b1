package dev.ariadne.sim.histories;

import dev.ariadne.checker.edn.EdnWriter;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An operation before it runs. A plan stores its key and its input, so each must be null, a string, a number, a boolean, or a list, set or map of
 * such values. A client receives every integer as a {@code Long}.
 *
 * @param function a word that the model understands, such as {@code write}
 * @param key the object that the operation accesses, or null if there is only one. Each key is checked separately.
 * @param input the argument, or null
 */
public record Call(
        String function, @Nullable Object key, @Nullable Object input) {
    static final String READ = "read";
    private static final Pattern WORD = Pattern.compile("\\p{Alpha}[\\w-]*");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    public Call {
        if (!WORD.matcher(function).matches()) {
            throw new IllegalArgumentException("The function must be one word, but is '" + function + "'.");
        }
        key = Values.normalize(key);
        input = Values.normalize(input);
    }

    /** Returns a read of an object. */
    public static Call read(@Nullable Object key) {
        return new Call(READ, key, null);
    }

    /** Returns a write to a register. */
    public static Call write(@Nullable Object key, @Nullable Object value) {
        return new Call("write", key, value);
    }

    public boolean isRead() {
        return function.equals(READ);
    }

    Call withKey(@Nullable Object other) {
        return new Call(function, other, input);
    }

    /** Reverses {@link #toString}, whose text is a sequence of EDN values. */
    static Call of(List<?> words) {
        int size = words.size();
        if (size == 0
                || size > 4
                || (size > 2 && !String.valueOf(words.get(size - 2)).equals("on"))) {
            throw new IllegalArgumentException("An operation must have the form FUNCTION [INPUT] [on KEY].");
        }
        return new Call(
                String.valueOf(words.get(0)),
                size > 2 ? words.get(size - 1) : null,
                size % 2 == 0 ? words.get(1) : null);
    }

    /** Returns the text of this call in a plan, such as {@code write 17 on "x"}. */
    @Override
    public String toString() {
        String text = function
                + (input == null ? "" : " " + EdnWriter.print(input))
                + (key == null ? "" : " on " + EdnWriter.print(key));
        return CONTROL.matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
