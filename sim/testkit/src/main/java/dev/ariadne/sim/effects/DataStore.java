package dev.ariadne.sim.effects;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Supplies the data that the check of effects compares. Pass your own store to {@code Workload.observing}. */
@FunctionalInterface
public interface DataStore {
    /**
     * Returns the committed data, without changing it. Ariadne calls this method on the test's thread, while no fault is active and all servers are
     * ready. It calls the method a few times in each run, and a few hundred times in the run that learns the effects.
     *
     * @throws IllegalStateException if the data cannot be read now, for example because of a lock. Ariadne then tries again later.
     */
    List<Table> tables();

    /** Returns a noun phrase for each part of the store that {@link #tables} has had to omit. */
    @Internal
    default List<String> gaps() {
        return List.of();
    }
}
