package dev.ariadne.scenarios.cli.support;

import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Validates and resolves arguments that several commands share. Invalid input causes a {@link UsageException}. */
public final class Arguments {
    private Arguments() {}

    /** Reports the message as a usage error unless the condition holds. */
    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new UsageException(message);
        }
    }

    /** Returns the result of a lookup, and reports its {@link IllegalArgumentException} as a usage error. */
    public static <T> T valid(Supplier<T> lookup) {
        try {
            return lookup.get();
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Reads a saved plan. */
    public static Plan readPlan(Path file) {
        try {
            return PlanText.read(file);
        } catch (PlanFormatException e) {
            throw new UsageException(file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UsageException("cannot read the plan " + file + ": " + FileErrors.reason(e));
        }
    }
}
