package dev.ariadne.checker.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable queue with structural sharing. Elements are removed from one list and added to a second, reversed list
 * (Okasaki 1998, §5.2). The hash is a polynomial in the elements, so it can be updated at either end in constant time.
 */
final class PersistentQueue {
    static final PersistentQueue EMPTY = new PersistentQueue(null, null, 0, 0, 1);

    private static final int BASE = 31;

    /** {@code BASE * INVERSE == 1} in int arithmetic. */
    private static final int INVERSE = 0xbdef7bdf;

    private record Link(@Nullable Object element, @Nullable Link next) {}

    /** The oldest elements, in order. Invariant: if this list is null, {@code back} is null too. */
    private final @Nullable Link front;

    /** The remaining elements, newest first. */
    private final @Nullable Link back;

    private final int size;
    private final int hash;

    /** {@code BASE} to the power of {@code size}. */
    private final int power;

    private PersistentQueue(@Nullable Link front, @Nullable Link back, int size, int hash, int power) {
        this.front = front == null ? reversed(back) : front;
        this.back = front == null ? null : back;
        this.size = size;
        this.hash = hash;
        this.power = power;
    }

    private static @Nullable Link reversed(@Nullable Link links) {
        Link reversed = null;
        for (Link link = links; link != null; link = link.next) {
            reversed = new Link(link.element, reversed);
        }
        return reversed;
    }

    boolean isEmpty() {
        return front == null;
    }

    /** Returns the oldest element, or null if the queue is empty. */
    @Nullable
    Object first() {
        return front == null ? null : front.element;
    }

    PersistentQueue with(@Nullable Object element) {
        int longer = hash * BASE + Objects.hashCode(element);
        return new PersistentQueue(front, new Link(element, back), size + 1, longer, power * BASE);
    }

    /** Returns the queue without its oldest element, or this queue if it is empty. */
    PersistentQueue withoutFirst() {
        if (front == null) {
            return this;
        }
        int shorter = power * INVERSE;
        int rest = hash - Objects.hashCode(front.element) * shorter;
        return new PersistentQueue(front.next, back, size - 1, rest, shorter);
    }

    private List<@Nullable Object> elements() {
        List<@Nullable Object> elements = new ArrayList<>();
        for (Link link = back; link != null; link = link.next) {
            elements.add(link.element);
        }
        Collections.reverse(elements);
        List<@Nullable Object> all = new ArrayList<>();
        for (Link link = front; link != null; link = link.next) {
            all.add(link.element);
        }
        all.addAll(elements);
        return all;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof PersistentQueue that
                        && hash == that.hash
                        && size == that.size
                        && elements().equals(that.elements()));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return elements().toString();
    }
}
