package dev.ariadne.checker.edn;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list that may contain null. Large histories consist mostly of short lists, for which the JDK's
 * unmodifiable view needs another object, and iterators to hash and compare.
 */
final class ParsedList extends AbstractList<@Nullable Object> implements RandomAccess {
    private final @Nullable Object[] elements;

    ParsedList(@Nullable Object[] elements) {
        this.elements = elements;
    }

    @Override
    public @Nullable Object get(int index) {
        return elements[index];
    }

    @Override
    public int size() {
        return elements.length;
    }

    @Override
    public @Nullable Object[] toArray() {
        return elements.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ParsedList that ? Arrays.equals(elements, that.elements) : super.equals(other);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(elements);
    }
}
