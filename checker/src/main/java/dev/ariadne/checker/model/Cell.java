package dev.ariadne.checker.model;

import org.jspecify.annotations.Nullable;

/** The state of an object that holds one value. A null value means that the object is empty. */
public record Cell(@Nullable Object value) {
    /** The empty state. */
    public static final Cell NOTHING = new Cell(null);
}
