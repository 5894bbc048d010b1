package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.search.Branch;
import java.util.List;

/** Chooses the runs of a batch in generations, from the results of earlier runs. A batch without a strategy simply runs its seeds. */
interface Strategy {
    /** Returns the next runs, or none if the batch is complete. */
    List<Branch> nextGeneration();

    /** Receives each run, in order. */
    void ended(Branch branch, Sim sim);

    /** Ends the batch, and returns a line for its summary. */
    String finish();
}
