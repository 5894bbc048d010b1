package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Symbol;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An event or a record as read from a file, before validation. One instance is reused for all of them. */
final class RawEvent {
    /** The event's position in the file. */
    long position;

    @Nullable
    Object process;

    @Nullable
    Object type;

    @Nullable
    Object function;

    @Nullable
    Object key;

    @Nullable
    Object value;

    @Nullable
    Object time;

    @Nullable
    Object index;

    /** The event's place among those of its process. Only {@link SortedEvents} sets it. */
    int turn;

    /** Whether the variables above stay empty, so that all members are among the others. */
    boolean isRecord;

    /** The number of other members. The arrays hold their names and values, in the order of the file. */
    int others;

    String[] names = {};

    @Nullable
    Object[] values = {};

    /** A bit mask with one bit for each variable that has been set. */
    private int set;

    void clear(long start) {
        position = start;
        process = null;
        type = null;
        function = null;
        key = null;
        value = null;
        time = null;
        index = null;
        others = 0;
        set = 0;
    }

    /** Turns a record into an event. Returns the name of a member that it has twice, or null. */
    @Nullable
    String becomeEvent() {
        RawEvent record = detached();
        isRecord = false;
        clear(position);
        for (int i = 0; i < record.others; i++) {
            if (!set(record.names[i], record.values[i])) {
                return record.names[i];
            }
        }
        return null;
    }

    /** Returns a copy that stays valid when this instance is reused. */
    RawEvent detached() {
        RawEvent copy = new RawEvent();
        copy.copyOf(this);
        copy.names = Arrays.copyOf(names, others);
        copy.values = Arrays.copyOf(values, others);
        return copy;
    }

    /** Copies the members of {@code other}, and shares its arrays. */
    void copyOf(RawEvent other) {
        position = other.position;
        process = other.process;
        type = other.type;
        function = other.function;
        key = other.key;
        value = other.value;
        time = other.time;
        index = other.index;
        others = other.others;
        names = other.names;
        values = other.values;
        set = other.set;
    }

    /** Sets a member. Returns false if its variable was already set. */
    boolean set(String field, @Nullable Object content) {
        int bit = isRecord ? 0 : setVariable(field, content);
        if (bit == 0) {
            if (others == names.length) {
                names = Arrays.copyOf(names, 2 * others + 2);
                values = Arrays.copyOf(values, names.length);
            }
            names[others] = field;
            values[others++] = content;
        }
        boolean isNew = (set & bit) == 0;
        set |= bit;
        return isNew;
    }

    /** Returns the bit of the variable, or 0 if the member has no variable. */
    private int setVariable(String field, @Nullable Object content) {
        switch (field) {
            case "process" -> {
                process = content;
                return 1;
            }
            case "type" -> {
                type = content;
                return 1 << 1;
            }
            case "f" -> {
                function = content;
                return 1 << 2;
            }
            case "key" -> {
                key = content;
                return 1 << 3;
            }
            case "value" -> {
                value = content;
                return 1 << 4;
            }
            case "time" -> {
                time = content;
                return 1 << 5;
            }
            case "index" -> {
                index = content;
                return 1 << 6;
            }
            default -> {
                return 0;
            }
        }
    }

    boolean hasProcess() {
        return (set & 1) != 0;
    }

    boolean hasKey() {
        return (set & 1 << 3) != 0;
    }

    /** Returns the text of a keyword, symbol or string, or null for any other value. */
    static @Nullable String name(@Nullable Object value) {
        if (value instanceof String string) {
            return string;
        }
        if (value instanceof Keyword keyword) {
            return keyword.name();
        }
        return value instanceof Symbol symbol ? symbol.name() : null;
    }

    /** Returns the {@link #name} of a value, or else its usual string. */
    static String text(@Nullable Object value) {
        String name = name(value);
        return name == null ? String.valueOf(value) : name;
    }
}
