package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * One key of a store of strings, with {@code put s}, {@code append s} and {@code get}. A get may return nil for the
 * empty string.
 */
record AppendString(String initial, ModelOptions options) implements TextModel {
    @Override
    public boolean keyed() {
        return true;
    }

    @Override
    public Edit edit(Operation operation) {
        return switch (operation.function()) {
            case "put" -> Edit.put(ModelErrors.string(operation, operation.argument()));
            case "append" -> Edit.append(ModelErrors.string(operation, operation.argument()));
            case "get" -> read(operation);
            default -> throw ModelErrors.unknown(operation, "put, append, get");
        };
    }

    @Override
    public @Nullable Views<String> views(Collection<Operation> operations) {
        return TextViews.of(this, operations);
    }

    private Edit read(Operation operation) {
        if (operation.output() != null) {
            return Edit.read(ModelErrors.string(operation, operation.output()));
        }
        return options.foundNothing(operation) ? Edit.read("") : Edit.NONE;
    }
}
