package dev.ariadne.checker.edn;

import org.jspecify.annotations.Nullable;

/** An EDN keyword. {@code name} does not include the colon. */
public record Keyword(String name) {
    // A record's generated methods are slow without the optimizing compiler, and the parser calls them for each list.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Keyword that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return ":" + name;
    }
}
