package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.load.Failure;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The share of the operations of a workload that succeed without faults. One run can be unlucky, so the batch takes the mean of all its runs.
 *
 * @param perMille the sum for all runs
 * @param example a failed operation, or null if there is none to report
 */
public record SuccessRate(
        String workload, long perMille, int runs, @Nullable Failure example) {
    /** A test says little about a service that rejects nearly everything, even if it has declared the exception. */
    private static final long PERCENT_MIN = 10;

    public SuccessRate plus(SuccessRate other) {
        return new SuccessRate(
                workload, perMille + other.perMille, runs + other.runs, example == null ? other.example : example);
    }

    static GenericCheck checkFor(long perMille) {
        return perMille == 0 ? GenericCheck.RECOVERY : GenericCheck.FAILURE_WITHOUT_FAULT;
    }

    /** Reports a rate that is too low. */
    public <T> Optional<T> check(BiFunction<Violation, Alarm, T> report) {
        long percent = perMille / runs / 10;
        if (example == null || percent >= PERCENT_MIN) {
            return Optional.empty();
        }
        GenericCheck check = checkFor(perMille);
        String detail = "Only " + percent + "% of the operations of " + workload
                + " succeed without faults, so the test checks little. One failed with " + example.text()
                + "\nIf the service limits its rate, lower the load with Workload.threads or Workload.every.";
        Alarm alarm = new Alarm(detail, Stacks.of(example.thrown()), example.thrown());
        return Optional.of(report.apply(new Violation(check.title, example.at(), detail), alarm));
    }
}
