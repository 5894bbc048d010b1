package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.Collection;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A model of a set, which classifies operations for the fast paths. */
@Internal
public interface SetModel<S> extends Model<S> {
    /** Returns the initial elements. */
    Collection<?> elements();

    /** Describes an operation on a grow-only set, independently of the state. Returns null for any other operation. */
    @Nullable
    Growth growth(Operation operation);

    /**
     * Describes an operation that adds or removes one element, independently of the state. Returns null for any other
     * operation.
     */
    default @Nullable Change change(Operation operation) {
        return null;
    }

    /**
     * The addition or removal of an element.
     *
     * @param adds whether the element is present afterwards
     * @param changes whether the operation changed the set, or null if that is unknown
     */
    record Change(Object element, boolean adds, @Nullable Boolean changes) {}

    /**
     * An operation that adds to a grow-only set or reads it. If both components are null, the operation is always
     * possible and has no effect.
     *
     * @param adds the element added, which may already be present, or null
     * @param sees all elements of the set, possibly with duplicates, or null
     */
    record Growth(@Nullable Object adds, @Nullable Collection<?> sees) {
        public static final Growth NONE = new Growth(null, null);

        public static Growth add(Object element) {
            return new Growth(element, null);
        }

        public static Growth read(Collection<?> elements) {
            return new Growth(null, elements);
        }
    }
}
