package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.suite.summary.Outcome;
import dev.ariadne.sim.suite.summary.PlainRun;
import dev.ariadne.sim.suite.summary.TestResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The conclusion from all runs of one test.
 *
 * @param reason the explanation for the summary; empty if the test passed
 * @param execution the execution whose dynamic tests are reported, or null
 * @param failure null unless the outcome is a failure, or the verdict is a warning for the summary
 * @param otherCauses the further reasons for which the test has failed in a search
 */
record Verdict(
        Outcome outcome,
        boolean isSimulated,
        String reason,
        @Nullable Execution execution,
        @Nullable Failure failure,
        PlainRun plainRun,
        List<TestResult.Cause> otherCauses) {
    Verdict(
            Outcome outcome,
            boolean isSimulated,
            String reason,
            @Nullable Execution execution,
            @Nullable Failure failure) {
        this(outcome, isSimulated, reason, execution, failure, PlainRun.NOT_NEEDED, List.of());
    }

    Verdict with(PlainRun run) {
        return new Verdict(outcome, isSimulated, reason, execution, failure, run, otherCauses);
    }

    /** Returns this failure with the outcome that a team cannot accept, because the ordinary build is red too. */
    Verdict confirmed(String sentence) {
        return new Verdict(
                Outcome.FAILED, isSimulated, reason + " " + sentence, execution, failure, plainRun, otherCauses);
    }

    /** Adds further causes to a failure and to its report. */
    Verdict withOtherCauses(List<TestResult.Cause> causes) {
        if (causes.isEmpty() || failure == null) {
            return this;
        }
        List<String> lines = new ArrayList<>(List.of(String.valueOf(failure.thrown.getMessage())));
        causes.forEach(cause -> lines.addAll(
                List.of("", "Another cause: " + cause.reason(), FailureReport.field("Replay", cause.replay()))));
        Failure all = new Failure(new SimFailure(lines, failure.thrown), failure.message, failure.replay, failure.page);
        return new Verdict(outcome, isSimulated, reason, execution, all, plainRun, causes);
    }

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
