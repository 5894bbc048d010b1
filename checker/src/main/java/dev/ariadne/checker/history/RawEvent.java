package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Symbol;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event as read from a file, before validation. One instance is reused for all events. */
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

    /** All fields by their {@link OperationRecords#normal} names. Filled only after {@link #keepOthers}. */
    Map<String, Object> others = Map.of();

    /** The fields that have no variable above, by their names in the file. Their values may be null. */
    Map<String, @Nullable Object> extras = Map.of();

    private boolean keepsOthers;

    /** A bit mask with one bit for each field that has been set. */
    private int set;

    /** Starts collecting all fields, including unknown ones, in {@link #others}. */
    void keepOthers() {
        others = new LinkedHashMap<>();
        keepsOthers = true;
    }

    /** Stops collecting fields in {@link #others}. */
    void forgetOthers() {
        others = Map.of();
        keepsOthers = false;
    }

    /** Returns a copy that stays valid when this instance is reused. */
    RawEvent detached() {
        RawEvent copy = new RawEvent();
        copy.copyOf(this);
        copy.others = others;
        return copy;
    }

    /** Copies the fields of {@code other}, except {@link #others}. */
    void copyOf(RawEvent other) {
        position = other.position;
        process = other.process;
        type = other.type;
        function = other.function;
        key = other.key;
        value = other.value;
        time = other.time;
        index = other.index;
        extras = other.extras;
        set = other.set;
    }

    void clear(long start) {
        position = start;
        process = null;
        type = null;
        function = null;
        key = null;
        value = null;
        time = null;
        index = null;
        extras = Map.of();
        set = 0;
    }

    /** Sets a field. Returns false if it is a standard field that was already set. */
    boolean set(@Nullable Object field, @Nullable Object content) {
        if (keepsOthers && content != null) {
            others.put(OperationRecords.normal(field), content);
        }
        int bit;
        switch (String.valueOf(name(field))) {
            case "process" -> {
                bit = 1;
                process = content;
            }
            case "type" -> {
                bit = 1 << 1;
                type = content;
            }
            case "f" -> {
                bit = 1 << 2;
                function = content;
            }
            case "key" -> {
                bit = 1 << 3;
                key = content;
            }
            case "value" -> {
                bit = 1 << 4;
                value = content;
            }
            case "time" -> {
                bit = 1 << 5;
                time = content;
            }
            case "index" -> {
                bit = 1 << 6;
                index = content;
            }
            default -> {
                bit = 0;
                extras = extras.isEmpty() ? new LinkedHashMap<>() : extras;
                extras.put(String.valueOf(name(field)), content);
            }
        }
        boolean isNew = (set & bit) == 0;
        set |= bit;
        return isNew;
    }

    boolean hasProcess() {
        return (set & 1) != 0;
    }

    boolean hasValue() {
        return (set & 1 << 4) != 0;
    }

    boolean hasKey() {
        return (set & 1 << 3) != 0;
    }

    /** Returns the text of a keyword, symbol or string, or null for any other value. */
    static @Nullable String name(@Nullable Object value) {
        if (value instanceof Keyword keyword) {
            return keyword.name();
        }
        if (value instanceof Symbol symbol) {
            return symbol.name();
        }
        return value instanceof String string ? string : null;
    }
}
