package dev.ariadne.sim.run;

import com.google.common.collect.Lists;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.world.Trace;
import java.util.List;

/** Chooses the runs of a batch in generations, from the results of earlier runs. */
public interface Strategy {
    /** Returns the strategy that runs each seed once. */
    static Strategy ofSeeds(List<Long> seeds) {
        return of(Lists.transform(seeds, Branch::ofSeed));
    }

    static Strategy of(List<Branch> runs) {
        return finished -> finished == 0 ? runs : List.of();
    }

    /** Returns the next runs, given the number of finished runs. Returns none if the batch is complete. */
    List<Branch> nextGeneration(long finished);

    /**
     * Returns how far the current generation is known. The run at the position {@code n + lookahead} is read only after the run at {@code n} has ended,
     * so a strategy can choose it then.
     */
    default int lookahead() {
        return Integer.MAX_VALUE;
    }

    /** Returns the trace for a run. */
    default Trace newTrace() {
        return Trace.withCheckpoints(Fingerprint.EVERY);
    }

    /** Receives each run that did not hang, in order. */
    default void ended(Branch branch, Ended run) {}

    /** Ends the batch, and returns a line for its summary. The line is empty if the runs were ordinary seeds. */
    default String finish() {
        return "";
    }
}
