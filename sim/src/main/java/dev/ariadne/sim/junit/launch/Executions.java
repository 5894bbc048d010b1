package dev.ariadne.sim.junit.launch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Records how one process executes a list of tests. Some engines execute more tests than they were asked for, and their results are ignored. */
public final class Executions implements TestExecutionListener {
    private final List<SelectedTest> tests;
    private final NavigableMap<String, Execution> byId = new TreeMap<>();
    private final LongSupplier backgroundActivity;
    private final BooleanSupplier isStopped;
    private final Consumer<SelectedTest> onProgress;

    /** The IDs of the tests and containers that have started and not finished, apart from engines and dynamic nodes. */
    private final List<String> open = new ArrayList<>();

    /** The executions that have ended, in order. */
    private final List<Execution> ended = new ArrayList<>();

    private final Set<String> blocked = new LinkedHashSet<>();
    private long activitySoFar;
    private volatile Runnable afterStart = () -> {};

    /**
     * @param isStopped whether a violation has ended the run, or the process has been killed. The engine may continue with later tests until its
     *     thread blocks. Their results are ignored, so that the violation belongs to the test that caused it.
     * @param onProgress receives the current test whenever a test or a container of tests starts or finishes
     */
    public Executions(
            List<SelectedTest> tests,
            LongSupplier backgroundActivity,
            BooleanSupplier isStopped,
            Consumer<SelectedTest> onProgress) {
        this.tests = tests;
        this.backgroundActivity = backgroundActivity;
        this.isStopped = isStopped;
        this.onProgress = onProgress;
        tests.forEach(test -> byId.put(test.id(), new Execution(test)));
    }

    @Override
    public synchronized void dynamicTestRegistered(TestIdentifier node) {
        ownersOf(node).forEach(owner -> owner.dynamic.put(node.getUniqueId(), new Execution.Dynamic(node)));
    }

    /** Sets an action that follows the start of each node. It holds no lock, so it may block. */
    public void afterEachStart(Runnable action) {
        afterStart = action;
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        start(node);
        afterStart.run();
    }

    private synchronized void start(TestIdentifier node) {
        for (Execution owner : ownersOf(node)) {
            Execution.Dynamic dynamic = owner.dynamic.get(node.getUniqueId());
            if (dynamic != null) {
                dynamic.hasStarted = true;
            }
        }
        Collection<Execution> enclosed = enclosedBy(node.getUniqueId());
        if (!isStopped.getAsBoolean()
                && !enclosed.isEmpty()
                && node.getParentId().isPresent()) {
            open.add(node.getUniqueId());
            onProgress.accept(enclosed.iterator().next().test);
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier node, String reason) {
        end(node, null, Objects.toString(reason, ""));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier node, TestExecutionResult result) {
        Throwable thrown = result.getThrowable().orElse(null);
        switch (result.getStatus()) {
            case SUCCESSFUL -> end(node, null, null);
            case ABORTED -> end(node, null, thrown == null ? "" : Objects.toString(thrown.getMessage(), ""));
            case FAILED ->
                end(node, thrown == null ? new AssertionError(node.getDisplayName() + " failed") : thrown, null);
        }
    }

    @Override
    public synchronized void reportingEntryPublished(TestIdentifier node, ReportEntry entry) {
        Collection<Execution> owners = ownersOf(node);
        (owners.isEmpty() ? enclosedBy(node.getUniqueId()) : owners)
                .forEach(execution -> execution.entries.add(entry.getKeyValuePairs()));
    }

    private void end(TestIdentifier node, @Nullable Throwable failure, @Nullable String skipReason) {
        if (isStopped.getAsBoolean()) {
            return;
        }
        String id = node.getUniqueId();
        for (Execution owner : ownersOf(node)) {
            Execution.Dynamic dynamic = owner.dynamic.get(id);
            if (dynamic != null) {
                dynamic.failure = failure;
                dynamic.skipReason = skipReason;
                owner.failure = owner.failure == null ? failure : owner.failure;
            }
        }
        boolean hasStarted = open.remove(id);
        for (Execution execution : enclosedBy(id)) {
            if (failure != null && execution.failure == null) {
                execution.failure = failure;
                execution.blocked = List.copyOf(blocked);
            } else if (failure != null && execution.failure != null && !failure.equals(execution.failure)) {
                execution.failure.addSuppressed(failure);
            }
            if (!execution.hasEnded
                    && (failure != null
                            || skipReason != null
                            || execution.test.id().equals(id)
                            || !execution.dynamic.isEmpty())) { // the test of a class template ends with the template
                long activity = backgroundActivity.getAsLong();
                execution.hasEnded = true;
                execution.skipReason = skipReason;
                execution.isDisabled = skipReason != null && !hasStarted;
                execution.isConcurrent = activity != activitySoFar;
                execution.blocked = List.copyOf(blocked);
                activitySoFar = activity;
                ended.add(execution);
                onProgress.accept(execution.test);
            }
        }
    }

    /** Records that a plain JVM has kept the tests from using a server or a program. */
    public synchronized void noteBlocked(String target) {
        blocked.add(target);
    }

    public synchronized List<String> blocked() {
        return List.copyOf(blocked);
    }

    /**
     * Returns the executions to which a dynamic node belongs, or none for another node. The owner is usually the test that has registered the node.
     * A class template registers copies of its tests for each invocation, and all those tests own the invocation.
     */
    private Collection<Execution> ownersOf(TestIdentifier node) {
        String id = node.getUniqueId();
        String planned = JupiterIds.withoutClassInvocations(id);
        Collection<Execution> owners = above(id);
        if (owners.isEmpty() && !planned.equals(id) && enclosedBy(id).isEmpty()) {
            return above(planned).isEmpty() ? enclosedBy(planned) : above(planned);
        }
        return owners;
    }

    private Collection<Execution> above(String id) {
        for (int end = id.lastIndexOf('/'); end > 0; end = id.lastIndexOf('/', end - 1)) {
            Execution owner = byId.get(id.substring(0, end));
            if (owner != null) {
                return List.of(owner);
            }
        }
        return List.of();
    }

    private Collection<Execution> enclosedBy(String id) {
        Execution own = byId.get(id);
        return own != null
                ? List.of(own)
                : byId.subMap(id + "/", id + (char) ('/' + 1)).values();
    }

    public synchronized Execution of(SelectedTest test) {
        return Objects.requireNonNull(byId.get(test.id()));
    }

    public synchronized List<Execution> ended() {
        return List.copyOf(ended);
    }

    public synchronized List<SelectedTest> notEnded() {
        return tests.stream().filter(test -> !of(test).hasEnded).toList();
    }

    /**
     * Returns the tests that are responsible if the process stops now: the running test, or the tests whose set-up is in progress, or during a
     * clean-up the test that ran last.
     */
    public synchronized List<SelectedTest> inProgress() {
        List<SelectedTest> waiting = notEnded();
        String container = !open.isEmpty()
                ? open.get(open.size() - 1)
                : waiting.isEmpty() ? "" : waiting.get(0).group();
        List<SelectedTest> inside = waiting.stream()
                .filter(test -> (test.id() + "/").startsWith(container + "/"))
                .toList();
        return inside.isEmpty() ? List.of(ended.get(ended.size() - 1).test) : inside;
    }
}
