package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a named client. This is a subclass so that operations without a client name, which are the common
 * case, need no field for it.
 */
final class NamedOperation extends Operation {
    private final Object name;

    NamedOperation(Object name, Operation operation) {
        super(
                operation.process(),
                operation.key(),
                operation.function(),
                operation.input(),
                operation.outcome(),
                operation.response(),
                operation.invoked(),
                operation.completed());
        this.name = name;
    }

    @Override
    public String client() {
        return EdnWriter.excerpt(name);
    }

    @Override
    public Object clientId() {
        return name;
    }

    @Override
    Operation like(
            @Nullable Object object,
            @Nullable Object argument,
            Outcome end,
            @Nullable Object answer,
            @Nullable Moment completion) {
        return new NamedOperation(name, super.like(object, argument, end, answer, completion));
    }
}
