package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Proposes runs, and never performs one. Its choices must depend only on the results that it has received. */
public interface RunSource {
    static RunSource of(List<RunSpec> runs) {
        Iterator<RunSpec> left = runs.iterator();
        return () -> left.hasNext() ? Optional.of(left.next()) : Optional.empty();
    }

    /** Returns the next run, or nothing if the source has none until it receives a further result. */
    Optional<RunSpec> next();

    /** Receives the results in the order in which the runs were chosen, including those of the search's other sources. */
    default void ended(RunSpec spec, RunResult run) {}
}
