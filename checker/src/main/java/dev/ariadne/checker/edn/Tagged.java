package dev.ariadne.checker.edn;

import org.jspecify.annotations.Nullable;

/** An uninterpreted tagged value. {@code tag} does not include the {@code #}. */
public record Tagged(String tag, @Nullable Object value) {}
