package dev.ariadne.sim.debug;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves and reads the fields that the probes of one run report. */
final class ProgramFields {
    /** The keys are names, because a map would assign identity hashes to classes. */
    private final Map<String, Map<String, Resolved>> byClass = new HashMap<>();

    private record Resolved(Class<?> type, Optional<Field> field) {}

    /** Returns the field that a class declares or inherits, or null if reflection cannot reach it. */
    @Nullable
    Field find(Class<?> type, String name) {
        Map<String, Resolved> fields = byClass.computeIfAbsent(type.getName(), any -> new HashMap<>());
        Resolved known = fields.get(name);
        if (known == null || known.type != type) { // each server has its own copy of a class
            known = new Resolved(type, resolve(type, name));
            fields.put(name, known);
        }
        return known.field.orElse(null);
    }

    private static Optional<Field> resolve(Class<?> type, String name) {
        try {
            return Members.find(type, name).filter(Field::trySetAccessible);
        } catch (LinkageError missingTypeOfAnotherField) {
            return Optional.empty();
        }
    }

    /** Reads a field that {@link #find} has returned. */
    static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
