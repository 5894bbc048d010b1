package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Reached;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.HexFormat;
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

    /** Combines the reports of several batches, in order, into one report. */
    public static BatchReport of(List<BatchReport> parts) {
        Reached checks = new Reached();
        Reached buggify = new Reached();
        Reached faults = new Reached();
        long hash = 0;
        for (BatchReport part : parts) {
            checks.addAll(part.checks);
            buggify.addAll(part.buggify);
            faults.addAll(part.faults);
            hash = Mixer.fold(hash, Mixer.hash(part.hash));
        }
        return new BatchReport(
                parts.stream().mapToLong(BatchReport::seeds).sum(),
                parts.stream().flatMap(part -> part.failures.stream()).toList(),
                checks,
                buggify,
                faults,
                parts.stream().mapToLong(BatchReport::events).sum(),
                parts.stream().mapToLong(BatchReport::nanos).sum(),
                HexFormat.of().toHexDigits(hash));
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
