package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides one kind of history without a general search. Like an {@link Engine}, it is exact and deterministic. */
interface FastPath {
    /** All fast paths. No history matches more than one of these. */
    List<FastPath> ALL = List.of(
            new RegisterZones(),
            new AppendZones(),
            new QueueZones(),
            new SetZones(),
            new SetReads(),
            new CounterSums());

    /**
     * Checks one object's operations, which are in order of invocation. Returns null if this path does not apply or
     * gave up. Most fast paths need no budget, and report the number of operations as their step count.
     */
    <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits);
}
