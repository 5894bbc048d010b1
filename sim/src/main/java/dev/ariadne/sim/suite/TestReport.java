package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Execution.Dynamic;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.run.TestOutcome;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.TestAbortedException;

/**
 * The results that the JUnit Platform receives for a {@link TestNode} and its dynamic nodes. The tests of a class template share their node and its
 * invocations, and a shared node gets the worst of their results.
 */
final class TestReport {
    private record Result(
            @Nullable Throwable failure, @Nullable String skipReason, boolean isDisabled) {
        Result orWorse(Result other) {
            return failure == null && (other.failure != null || skipReason == null) ? other : this;
        }
    }

    private final TestNode node;

    /** The results by the original IDs of their nodes. */
    private final Map<String, Result> results = new HashMap<>();

    private final Map<String, Map<String, TestIdentifier>> childrenByParent = new HashMap<>();

    TestReport(TestNode node) {
        this.node = node;
    }

    /** The first failed invocation gets the report, and the others keep their own exceptions. A test whose own failure is accepted is skipped. */
    void add(TestOutcome outcome) {
        SimFailure report = outcome.report();
        Optional<SuiteFinding> accepted = outcome.accepted.stream()
                .filter(each -> !each.kind().letsTestPass())
                .findFirst();
        if (report == null && accepted.isPresent()) {
            add(
                    node.originalId,
                    new Result(
                            null,
                            "Accepted in " + AcceptedFile.NAME + ". "
                                    + accepted.get().comment(),
                            false));
            return;
        }
        Execution execution = outcome.failures.stream()
                .findFirst()
                .map(TestFailure::execution)
                .orElse(outcome.execution);
        boolean isReported = false;
        for (Dynamic each : execution == null ? List.<Dynamic>of() : execution.executedDynamic()) {
            Throwable failure = each.failure == null || report == null ? null : isReported ? each.failure : report;
            isReported |= each.failure != null;
            add(each.original.getUniqueId(), new Result(failure, each.skipReason, each.isDisabled()));
            childrenByParent
                    .computeIfAbsent(each.original.getParentId().orElse(""), parent -> new LinkedHashMap<>())
                    .put(each.original.getUniqueId(), each.original);
        }
        Execution skipped = outcome.status == Status.SKIPPED ? execution : null;
        add(
                node.originalId,
                new Result(
                        isReported ? null : report,
                        skipped == null ? null : skipped.skipReason,
                        skipped != null && skipped.isDisabled));
    }

    private void add(String id, Result result) {
        results.merge(id, result, Result::orWorse);
    }

    void sendTo(EngineExecutionListener listener) {
        send(
                node,
                node.tests().size() == 1 && !node.isClassTemplate()
                        ? node.tests().get(0).id()
                        : node.originalId,
                listener);
    }

    /** @param executedId the ID that the node had when it was executed */
    private void send(TestNode current, String executedId, EngineExecutionListener listener) {
        Result result = results.getOrDefault(current.originalId, new Result(null, null, false));
        if (result.isDisabled()) {
            listener.executionSkipped(current, String.valueOf(result.skipReason()));
            return;
        }
        listener.executionStarted(current);
        childrenByParent.getOrDefault(executedId, Map.of()).forEach((id, original) -> {
            TestNode child = new TestNode(original, null);
            current.addChild(child);
            listener.dynamicTestRegistered(child);
            send(child, id, listener);
        });
        listener.executionFinished(current, toPlatform(result));
    }

    private static TestExecutionResult toPlatform(Result result) {
        if (result.failure() != null) {
            return TestExecutionResult.failed(result.failure());
        } else if (result.skipReason() == null) {
            return TestExecutionResult.successful();
        }
        TestAbortedException skipped = new TestAbortedException(result.skipReason());
        skipped.setStackTrace(new StackTraceElement[0]);
        return TestExecutionResult.aborted(skipped);
    }
}
