package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of a string. Every operation reads it, replaces it or appends to it. */
@Internal
public interface TextModel extends Model<String> {
    /** Describes an operation, independently of the state. */
    Edit edit(Operation operation);

    @Override
    default boolean observes(Operation operation) {
        return edit(operation).sees() != null;
    }

    @Override
    default @Nullable String step(String state, Operation operation) {
        return edit(operation).step(state);
    }

    @Override
    default boolean readOnly(Operation operation) {
        Edit edit = edit(operation);
        return edit.puts() == null && edit.appends() == null;
    }

    /**
     * A read, replacement or append. At most one component is not null.
     *
     * @param sees the string that was read
     * @param puts the new string
     * @param appends the suffix that is appended
     */
    record Edit(
            @Nullable String sees,
            @Nullable String puts,
            @Nullable String appends) {
        /** An edit that is always possible and has no effect. */
        public static final Edit NONE = new Edit(null, null, null);

        public static Edit read(String text) {
            return new Edit(text, null, null);
        }

        public static Edit put(String text) {
            return new Edit(null, text, null);
        }

        public static Edit append(String text) {
            return new Edit(null, null, text);
        }

        @Nullable
        String step(String state) {
            if (sees != null) {
                return sees.equals(state) ? state : null;
            }
            if (puts != null) {
                return puts;
            }
            return appends == null ? state : state + appends;
        }
    }
}
