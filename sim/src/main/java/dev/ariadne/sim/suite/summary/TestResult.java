package dev.ariadne.sim.suite.summary;

import java.io.Serializable;
import java.util.List;

/**
 * The verdict on one test, as the summary shows it.
 *
 * @param key the test's class with its package, and its method; see {@link AcceptedTests}
 * @param name the short name of the test
 * @param isSimulated whether a machine has run the test to its end, or to its failure
 * @param reason the explanation of the outcome; empty if the test passed without a warning
 * @param message the message of the failure, or an empty string
 * @param replay the command that repeats the failure, or an empty string
 * @param page the absolute path of the failing run's page, or an empty string
 * @param otherCauses the further reasons for which the test has failed in a search
 */
public record TestResult(
        String key,
        String name,
        Outcome outcome,
        boolean isSimulated,
        boolean isAccepted,
        long runs,
        long failedRuns,
        String reason,
        String message,
        String replay,
        String page,
        PlainRun plainRun,
        List<Cause> otherCauses)
        implements Serializable {
    /** A reason for a failure, and the command that repeats that failure. */
    public record Cause(String reason, String replay) implements Serializable {}

    public TestResult {
        otherCauses = List.copyOf(otherCauses);
    }

    public boolean failsBuild() {
        return outcome.isFailure() && !isAccepted;
    }
}
