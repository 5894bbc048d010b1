package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finding, with the exception that fails its test.
 *
 * @param execution the execution in which the test has failed, or null
 */
public record TestFailure(
        SuiteFinding finding, SimFailure report, @Nullable Execution execution) {
    /** Creates a failure whose report is the text of its finding. */
    public TestFailure(SuiteFinding finding) {
        this(finding, new SimFailure(finding.lines(), null), null);
    }

    /** Returns a finding about the test itself. Empty details are omitted. */
    public static SuiteFinding findingOf(
            FindingKind kind,
            @Nullable FindingId id,
            SelectedTest test,
            List<String> details,
            Reproduction reproduction) {
        return new SuiteFinding(
                kind,
                id,
                test.key(),
                test.name(),
                details.stream().filter(line -> !line.isEmpty()).toList(),
                "",
                reproduction);
    }

    /** Returns a failure that a replay has reported. */
    public static TestFailure ofReplay(SelectedTest test, SimFailure report) {
        return new TestFailure(findingOf(FindingKind.FAILED, null, test, List.of(), Reproduction.of("")), report, null);
    }

    /** Returns the failure of a test that passes in other runs. */
    public static TestFailure ofFlakyTest(
            FindingKind kind, String reason, Attempt failed, Reproduction reproduction, SimFailure report) {
        return new TestFailure(
                findingOf(
                        kind,
                        failed.findingId(AcceptedFile.FLAKY),
                        failed.test(),
                        List.of(reason, failed.message()),
                        reproduction),
                report,
                failed.execution());
    }

    public TestFailure withId(FindingId id) {
        return with(finding.kind(), id, List.of(), report);
    }

    /** Adds another cause of the same finding to this failure and to its report. */
    TestFailure withCause(SuiteFinding other) {
        List<String> lines = List.of(
                "Another cause: " + other.comment(),
                "  Its replay: " + other.reproduction().replay());
        return with(
                finding.kind(),
                finding.id(),
                lines,
                report.followedBy(List.of("")).followedBy(lines));
    }

    /** Adds lines to this failure and to its report. */
    TestFailure followedBy(List<String> lines) {
        if (lines.isEmpty()) {
            return this;
        }
        return with(finding.kind(), finding.id(), lines, report.followedBy(lines));
    }

    TestFailure confirmed(String sentence) {
        return with(FindingKind.FAILED, null, List.of(sentence), report);
    }

    private TestFailure with(FindingKind kind, @Nullable FindingId id, List<String> furtherDetails, SimFailure thrown) {
        List<String> details = Stream.concat(finding.details().stream(), furtherDetails.stream())
                .toList();
        return new TestFailure(
                new SuiteFinding(
                        kind,
                        id,
                        finding.test(),
                        finding.subject(),
                        details,
                        finding.html(),
                        finding.reproduction(),
                        finding.rank()),
                thrown,
                execution);
    }
}
