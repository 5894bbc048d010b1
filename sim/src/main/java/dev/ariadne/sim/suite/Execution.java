package dev.ariadne.sim.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Records one execution of an {@link ExistingTest}. Some engines execute more tests than they were asked for, and their results are ignored. */
final class Execution implements TestExecutionListener {
    /** A test or container that was registered during the execution. */
    static final class Dynamic {
        final TestIdentifier original;
        boolean hasFailed;

        @Nullable
        String skipReason;

        Dynamic(TestIdentifier original) {
            this.original = original;
        }
    }

    private final String id;
    private final List<Dynamic> dynamic = new ArrayList<>();
    private @Nullable Throwable failure;
    private @Nullable String skipReason;
    private boolean hasStarted;

    Execution(ExistingTest test) {
        id = test.id();
    }

    @Override
    public synchronized void dynamicTestRegistered(TestIdentifier test) {
        if (test.getUniqueId().startsWith(id + "/")) {
            dynamic.add(new Dynamic(test));
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        hasStarted |= test.getUniqueId().equals(id);
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        Dynamic node = find(test);
        if (node != null) {
            node.skipReason = Objects.toString(reason, "");
        } else if (encloses(test)) {
            skipReason = Objects.toString(reason, "");
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Dynamic node = find(test);
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse(""));
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED
                && (node != null || encloses(test))
                && failure == null) {
            failure = result.getThrowable().orElseGet(() -> new AssertionError(test.getDisplayName() + " failed"));
            if (node != null) {
                node.hasFailed = true;
            }
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED && node != null) {
            node.skipReason = "It failed after another invocation had failed in the same run.";
        }
    }

    /** Returns whether a node is the test itself or one of its containers. */
    private boolean encloses(TestIdentifier test) {
        return (id + "/").startsWith(test.getUniqueId() + "/");
    }

    private @Nullable Dynamic find(TestIdentifier test) {
        for (int at = dynamic.size() - 1; at >= 0; at--) {
            if (dynamic.get(at).original.equals(test)) {
                return dynamic.get(at);
            }
        }
        return null;
    }

    /** Returns the first exception of the test, of its dynamic tests, or of the set-up or clean-up of its class. */
    synchronized @Nullable Throwable failure() {
        return failure;
    }

    /** Returns why the test was disabled or aborted, or null if it ran. */
    synchronized @Nullable String skipReason() {
        return skipReason;
    }

    /** Returns whether the engine found the test. */
    synchronized boolean wasFound() {
        return hasStarted || skipReason != null || failure != null;
    }

    /** Returns the dynamic nodes in the order of their registration, in which a container precedes its children. */
    synchronized List<Dynamic> dynamic() {
        return List.copyOf(dynamic);
    }
}
