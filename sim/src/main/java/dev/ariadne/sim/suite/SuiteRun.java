package dev.ariadne.sim.suite;

import dev.ariadne.sim.agent.Agent;
import dev.ariadne.sim.suite.Execution.Dynamic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.TestAbortedException;

/** Examines the selected tests, and reports their verdicts to the JUnit Platform. */
final class SuiteRun {
    private final SuiteSettings settings;
    private final EngineExecutionListener listener;
    private final Session session = Session.current().orElseGet(Session::new);

    SuiteRun(SuiteSettings settings, EngineExecutionListener listener) {
        this.settings = settings;
        this.listener = listener;
    }

    void execute(TestDescriptor root) {
        Agent.install(); // an unsupported platform fails the suite once, instead of every test
        if (settings.isSearch() && !session.hasHunted) {
            session.hasHunted = true;
            session.discovered.add(root);
            hunt();
        }
        executeChildren(root);
        if (Session.current().isEmpty()) {
            session.summary.publish();
        }
    }

    private void hunt() {
        Map<ExistingTest, Examination> tests = new LinkedHashMap<>();
        for (TestDescriptor root : session.discovered) {
            root.accept(descriptor -> {
                if (descriptor instanceof TestNode node && node.test != null) {
                    tests.computeIfAbsent(node.test, test -> new Examination(test, settings));
                }
            });
        }
        new Hunt(tests.values(), settings).run();
        session.hunted.putAll(tests);
    }

    private void executeChildren(TestDescriptor parent) {
        for (TestDescriptor child : List.copyOf(parent.getChildren())) {
            listener.executionStarted(child);
            ExistingTest test = ((TestNode) child).test;
            if (test == null) {
                executeChildren(child);
                listener.executionFinished(child, TestExecutionResult.successful());
            } else {
                Verdict verdict = examine(test);
                if (!settings.isReplay) {
                    session.summary.add(verdict);
                }
                report(child, test, verdict);
            }
        }
    }

    private Verdict examine(ExistingTest test) {
        Examination examination = session.hunted.remove(test);
        if (examination == null) {
            examination = new Examination(test, settings);
            if (settings.isReplay) {
                return examination.replay();
            }
            examination.runUsualSeeds();
        }
        return examination.conclude();
    }

    private void report(TestDescriptor node, ExistingTest test, Verdict verdict) {
        List<Dynamic> dynamic =
                verdict.execution() == null ? List.of() : verdict.execution().dynamic();
        reportDynamic(node, test.id(), dynamic, verdict.failure());
        boolean isReported = dynamic.stream().anyMatch(each -> each.hasFailed);
        String skipReason = switch (verdict.kind()) {
            case SKIPPED -> verdict.reason();
            case NOT_SIMULATED -> "Not simulated. " + verdict.reason();
            default -> null;
        };
        listener.executionFinished(node, result(isReported ? null : verdict.failure(), skipReason));
    }

    private void reportDynamic(TestDescriptor parent, String parentId, List<Dynamic> all, @Nullable Throwable failure) {
        for (Dynamic each : all) {
            if (each.original.getParentId().equals(Optional.of(parentId))) {
                TestNode node = new TestNode(each.original, null);
                parent.addChild(node);
                listener.dynamicTestRegistered(node);
                listener.executionStarted(node);
                if (node.isContainer()) {
                    reportDynamic(node, each.original.getUniqueId(), all, failure);
                }
                listener.executionFinished(node, result(each.hasFailed ? failure : null, each.skipReason));
            }
        }
    }

    private static TestExecutionResult result(@Nullable Throwable failure, @Nullable String skipReason) {
        if (failure != null) {
            return TestExecutionResult.failed(failure);
        } else if (skipReason == null) {
            return TestExecutionResult.successful();
        }
        TestAbortedException skipped = new TestAbortedException(skipReason);
        skipped.setStackTrace(new StackTraceElement[0]);
        return TestExecutionResult.aborted(skipped);
    }
}
