package dev.ariadne.sim.suite;

import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.summary.Outcome;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The conclusion from all runs of one test.
 *
 * @param reason the explanation for the summary; empty if the test passed
 * @param execution the execution whose dynamic tests are reported, or null
 * @param failure null unless the outcome is a failure
 */
record Verdict(
        Outcome outcome,
        boolean isSimulated,
        String reason,
        @Nullable Execution execution,
        @Nullable Failure failure) {
    /**
     * @param thrown the exception that fails the build
     * @param message the message of the test's own exception, in one line
     * @param replay the command that repeats the failure, or an empty string
     * @param page the page of the failing run, or null
     */
    record Failure(
            Throwable thrown,
            String message,
            String replay,
            @Nullable Path page) {}

    /** Returns a failure that has no message or replay command apart from its report. */
    static Verdict ofReport(boolean isSimulated, String reason, @Nullable Execution execution, Throwable report) {
        return new Verdict(Outcome.FAILED, isSimulated, reason, execution, new Failure(report, "", "", null));
    }

    /** Returns the verdict on a test that has passed or was skipped on a machine. */
    static Verdict ofPassed(Execution execution) {
        String skipReason = execution.skipReason;
        return new Verdict(
                skipReason == null ? Outcome.PASSED : Outcome.SKIPPED,
                skipReason == null,
                Objects.toString(skipReason, ""),
                execution,
                null);
    }
}
