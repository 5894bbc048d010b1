package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a load, which are final once its setup has begun.
 *
 * @param isEmbedded whether the operation runs in a process that the faults crash
 * @param interval the time between two rounds
 * @param allowsLightLoad whether the test has left the rate of the load to Ariadne
 * @param retries whether a thread repeats a failed operation with the same ID
 * @param reopens whether an embedded store is opened again after a failed operation
 * @param firstNumber the number in the ID of the first operation
 * @param isReadAtEnd whether the end of the run reads the data of each operation, which makes every operation more costly
 * @param timeLimit the time within which each operation must end, if the test has declared one
 * @param expected the exceptions that the test has declared
 */
public record LoadSettings(
        String name,
        Machine machine,
        boolean isEmbedded,
        int threads,
        Duration interval,
        boolean allowsLightLoad,
        boolean retries,
        boolean reopens,
        int firstNumber,
        boolean isReadAtEnd,
        @Nullable Duration timeLimit,
        Duration recoveryLimit,
        List<Class<? extends Exception>> expected) {
    /** Returns whether the test has declared an exception, which a future may have wrapped. */
    public boolean expects(@Nullable Throwable thrown) {
        return expected.stream().anyMatch(type -> type.isInstance(thrown))
                || ((thrown instanceof ExecutionException || thrown instanceof CompletionException)
                        && expects(TraceHooks.causeOf(thrown)));
    }
}
