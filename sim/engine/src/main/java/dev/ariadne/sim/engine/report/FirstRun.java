package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.SeedFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares the first run of a test with a later run of the same seed or plan. If only the first run differs, it has left state in the JVM that the
 * later runs see. Such a run cannot be repeated in this JVM.
 */
public final class FirstRun {
    private static final String CAUSE =
            "The first run left state in this JVM, for example in a static field of the test or in a cache of the JDK.";

    private FirstRun() {}

    /**
     * Returns a remark if the runs differ, and otherwise no lines.
     *
     * @param first the result of {@link Runner#warmUp}
     * @throws SimFailure if only the first run failed
     */
    public static List<String> check(Runner runner, @Nullable RunResult first, RunResult later) {
        if (first == null || first.isSameRun(later) || first.hasFilledHeap() || later instanceof Hung) {
            return List.of();
        }
        String subject = "note: The first run of seed " + first.seed();
        if (first instanceof Hung) {
            return List.of(subject + " exceeded hangSeconds, but a later run did not.");
        }
        RunResult again = runner.run(first.seed(), first.given());
        boolean isOtherPlan = !Objects.equals(first.given(), later.given()); // a strategy may replace the seed's faults
        if (isOtherPlan && first.isSameRun(again)) {
            return List.of();
        }
        RunResult repetition = isOtherPlan ? again : later;
        List<String> details = new ArrayList<>();
        if (again.isSameRun(repetition)) {
            long guess = first.fingerprint().firstRecordOfDifference(again.fingerprint());
            details.addAll(new Nondeterminism(runner, again).differenceFrom(first.trace(), guess));
            details.add(CAUSE);
        } else {
            details.add("The later runs also differ from each other. -Dsim.repeat=" + first.seed() + " shows where.");
        }
        String hashes = first.trace().hashText() + " and " + repetition.trace().hashText();
        SeedFailure failure = first.failure();
        if (failure != null && repetition.failure() == null) {
            details.add(0, "The test is not deterministic: only the first run of seed " + first.seed() + " failed.");
            Diagnosis diagnosis = Diagnosis.of(first, first.seed() + "-first", null)
                    .withRemark(Section.remark(details))
                    .withField("Hashes", hashes);
            throw FailureReport.publish(diagnosis, runner);
        }
        List<String> lines =
                new ArrayList<>(List.of(subject + " differs from its repetition (hashes " + hashes + ")."));
        details.forEach(line -> lines.add("  " + line));
        return lines;
    }
}
