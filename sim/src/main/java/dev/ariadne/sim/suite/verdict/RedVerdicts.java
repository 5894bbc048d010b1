package dev.ariadne.sim.suite.verdict;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Conditions;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import dev.ariadne.sim.text.Abbreviation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the failures of tests that have not passed anywhere, each with the smallest replay that there is time to find. */
final class RedVerdicts {
    /** The time for making the replays of all these failures smaller. A broken product can fail hundreds of tests. */
    private static final Duration ISOLATION_TIME = Duration.ofSeconds(60);

    private final SuiteSettings settings;
    private Duration isolating = Duration.ZERO;

    RedVerdicts(SuiteSettings settings) {
        this.settings = settings;
    }

    String replayOf(Attempt attempt, Setup setup) {
        return new SimulatedTests(setup, attempt.test(), settings).replayOf(attempt.seed());
    }

    void withoutVerdict(Evidence evidence, String reason) {
        Attempt failed = evidence.failed;
        String replay = failed == null ? "" : replayOf(failed, isolate(failed).setup());
        String advice = "Fix the test, or accept it with " + SimOption.ACCEPT + ".";
        Throwable where = failed == null ? null : failed.cause().where();
        SimFailure report = report(
                "No verdict. " + reason + " " + advice,
                failed == null ? "" : failed.cause().violation().detail(),
                replay,
                where);
        // A test that fails at another statement may show a regression, so it gets another ID.
        FindingId id =
                failed == null ? FindingId.of(AcceptedFile.NO_VERDICT, "") : failed.findingId(AcceptedFile.NO_VERDICT);
        SuiteFinding finding = TestFailure.findingOf(
                FindingKind.NO_VERDICT,
                id,
                evidence.test,
                List.of(reason, failed == null ? "" : failed.message()),
                Reproduction.of(replay));
        evidence.outcome.status = Status.NO_VERDICT;
        evidence.outcome.failures.add(new TestFailure(finding, report, null));
    }

    /** @param plain the failed execution on a plain JVM, or null */
    void failed(Evidence evidence, String why, @Nullable Execution plain) {
        Attempt failed = evidence.obstacle == null && evidence.hasOnlyFailed() ? evidence.failed : null;
        String reason = why;
        String replay = "";
        if (failed != null) {
            Isolated isolated = isolate(failed);
            reason = isolated.cause() + reason;
            replay = replayOf(failed, isolated.setup());
        }
        Throwable where =
                plain != null ? plain.failure : failed != null ? failed.cause().where() : null;
        String message = plain != null
                ? String.valueOf(where)
                : failed != null ? failed.cause().violation().detail() : "";
        Execution execution = plain != null ? plain : failed != null ? failed.execution() : null;
        SuiteFinding finding = TestFailure.findingOf(
                FindingKind.FAILED,
                null,
                evidence.test,
                List.of(reason, Attempt.oneLine(message)),
                Reproduction.of(replay));
        evidence.outcome.status = failed == null ? Status.NOT_SIMULATED : Status.SIMULATED;
        evidence.outcome.failures.add(new TestFailure(finding, report(reason, message, replay, where), execution));
    }

    /** @param cause a sentence that names the earlier test or the condition that the failure needs, followed by a space; or an empty string */
    private record Isolated(Setup setup, String cause) {}

    /** Finds a smaller run in which a test that has only failed also fails, while there is time. */
    private Isolated isolate(Attempt failed) {
        Isolated whole = new Isolated(failed.setup(), "");
        if (isolating.compareTo(ISOLATION_TIME) >= 0 || failed.type() == FailureType.HANG) {
            return whole;
        }
        FairClock clock = new FairClock();
        try {
            FailureExperiments reruns = new FailureExperiments(failed, settings);
            Setup alone = failed.setup().with(List.of(failed.test()));
            Attempt attempt = failed.setup().tests.size() == 1 ? failed : reruns.once(alone);
            if (attempt != null && attempt.failsLike(failed)) {
                Conditions needed = failed.doesNotEnd() || failed.usesDocker()
                        ? null
                        : reruns.neededConditions(alone, Conditions.STANDARD);
                return new Isolated(
                        alone, needed == null ? "" : FailureAnalysis.describe(needed, Conditions.STANDARD) + " ");
            }
            Setup order = reruns.shrink(failed.setup(), reruns::fails);
            boolean passesAlone = attempt != null && attempt.failure() == null;
            return new Isolated(
                    order, passesAlone ? FailureAnalysis.describePollution(order, failed.test()) + " " : "");
        } finally {
            isolating = isolating.plusNanos(clock.update());
        }
    }

    private static SimFailure report(String reason, String message, String replay, @Nullable Throwable where) {
        List<String> lines = new ArrayList<>(List.of(reason));
        if (!message.isEmpty()) {
            Abbreviation.of(message).forEach(line -> lines.add("  " + line));
        }
        if (!replay.isEmpty()) {
            lines.addAll(List.of("", FailureReport.field("Replay", replay)));
        }
        return new SimFailure(lines, where);
    }
}
