package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.nemesis.Branch;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Proposes runs, and never performs one. Its choices must depend only on the results that it has received. */
public interface RunSource {
    static RunSource of(List<Branch> runs) {
        Iterator<Branch> left = runs.iterator();
        return () -> left.hasNext() ? Optional.of(left.next()) : Optional.empty();
    }

    /** Returns the next run, or nothing if the source has none until it receives a further result. */
    Optional<Branch> next();

    /** Receives the results in the order in which the runs were chosen, including those of the search's other sources. */
    default void ended(Branch branch, RunResult run) {}

    /** Forgets the chosen runs that match a condition, because they will have no result. */
    default void cancel(Predicate<Branch> condition) {}
}
