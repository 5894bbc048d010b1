package dev.ariadne.sim.suite.summary;

import java.io.Serializable;
import java.util.List;

/**
 * The result of one test, as the summary shows it.
 *
 * @param key the test's class with its package, and its method
 * @param name the short name of the test
 * @param findings the findings that fail the build
 * @param accepted the findings that the team has accepted
 * @param notChecked a sentence for each part of the test's examination that has not happened
 */
public record TestResult(
        String key,
        String name,
        Status status,
        long runs,
        long failedRuns,
        List<SuiteFinding> findings,
        List<SuiteFinding> accepted,
        List<String> notChecked)
        implements Serializable {
    /** Where a test has run to its end, or to its failure. */
    public enum Status {
        SIMULATED,
        /** The simulation cannot decide, so a plain JVM has done so. */
        NOT_SIMULATED,
        NO_VERDICT,
        SKIPPED
    }

    public TestResult {
        findings = List.copyOf(findings);
        accepted = List.copyOf(accepted);
        notChecked = List.copyOf(notChecked);
    }

    /** An accepted finding does not keep a test from passing, unless the test itself has failed. */
    boolean hasPassed() {
        return findings.isEmpty()
                && accepted.stream().allMatch(each -> each.kind().letsTestPass());
    }
}
