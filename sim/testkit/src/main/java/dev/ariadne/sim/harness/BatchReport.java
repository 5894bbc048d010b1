package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Reached;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a batch. It depends only on the seeds and the code, unless a run hung.
 *
 * @param seeds the number of runs that ended or hung
 * @param failures the failed runs, in the order of the seeds
 * @param checks the number of runs that reached each check
 * @param buggify the number of runs in which each buggify point fired
 * @param faults the number of runs in which each kind of fault had an effect
 * @param events the number of events in all runs
 * @param nanos the simulated time of all runs
 * @param hash a hash of the runs' hashes, in order
 */
public record BatchReport(
        long seeds,
        List<SeedFailure> failures,
        Reached checks,
        Reached buggify,
        Reached faults,
        long events,
        long nanos,
        String hash) {
    public BatchReport {
        failures = List.copyOf(failures);
    }

    /** Returns the known checks, buggify points and fault effects that no run reached. */
    public List<String> never() {
        List<String> never = new ArrayList<>(checks.never());
        buggify.never().forEach(point -> never.add("buggify " + point));
        faults.never().forEach(kind -> never.add("effect of fault " + kind));
        return never;
    }

    /** Returns whether the batch had no events or reached none of its checks. A passing result then proves nothing. */
    public boolean isVacuous() {
        boolean nothingChecked = !checks.runsByName().isEmpty()
                && checks.never().size() == checks.runsByName().size();
        return events == 0 || nothingChecked;
    }
}
