package dev.ariadne.sim.summary;

import java.io.Serializable;

/**
 * The verdict on one test, as the summary shows it.
 *
 * @param key the test's class with its package, and its method; see {@link AcceptedTests}
 * @param name the short name of the test
 * @param isSimulated whether a machine has run the test to its end, or to its failure
 * @param reason the explanation of the outcome; empty if the test passed
 * @param message the message of the failure, or an empty string
 * @param replay the command that repeats the failure, or an empty string
 * @param page the absolute path of the failing run's page, or an empty string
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
        String page)
        implements Serializable {
    public boolean failsBuild() {
        return outcome.isFailure() && !isAccepted;
    }
}
