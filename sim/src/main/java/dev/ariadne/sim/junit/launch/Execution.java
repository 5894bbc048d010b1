package dev.ariadne.sim.junit.launch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.TestIdentifier;

/** One execution of a {@link SelectedTest}, which {@link Executions} fills in. */
public final class Execution {
    /** A test or container that was registered during the execution. */
    public static final class Dynamic {
        public final TestIdentifier original;

        public @Nullable Throwable failure;

        public @Nullable String skipReason;

        boolean hasStarted;

        Dynamic(TestIdentifier original) {
            this.original = original;
        }

        /** Returns whether a condition has skipped the node before it started. */
        public boolean isDisabled() {
            return !hasStarted && skipReason != null;
        }
    }

    public final SelectedTest test;

    /** The dynamic nodes by their IDs, in the order of their registration, in which a container precedes its children. */
    public final Map<String, Dynamic> dynamic = new LinkedHashMap<>();

    /** The first exception of the test, of its dynamic tests, or of the set-up or clean-up of its class. */
    public @Nullable Throwable failure;

    /** Why the test was disabled or aborted, or null if it ran. */
    public @Nullable String skipReason;

    /** Whether a condition has skipped the test or its class before it started. */
    public boolean isDisabled;

    public boolean hasEnded;

    /** Whether a thread other than the main thread ran during the test or its set-up. */
    public boolean isConcurrent;

    /** The simulated time that the test and its set-up have spent waiting. It is zero outside a machine. */
    public Duration waited = Duration.ZERO;

    /** Whether the test's process has used the simulated Docker before the test ended. */
    public boolean followsDocker;

    /** The servers and programs that a plain JVM has kept the test's class from using, until the test ended. */
    public List<String> blocked = List.of();

    /** The entries that the test has published through its {@code TestReporter}. */
    public final List<Map<String, String>> entries = new ArrayList<>();

    Execution(SelectedTest test) {
        this.test = test;
    }

    /** Throws the test's exception, if it has failed. */
    public void throwIfFailed() throws Exception {
        if (failure instanceof Error error) {
            throw error;
        } else if (failure != null) {
            throw failure instanceof Exception exception ? exception : new IllegalStateException(failure);
        }
    }

    /** Returns the dynamic nodes that have started or were disabled. The failed set-up of a container leaves its children in neither state. */
    public List<Dynamic> executedDynamic() {
        return dynamic.values().stream()
                .filter(each -> each.hasStarted || each.isDisabled())
                .toList();
    }

    /** Returns the executed dynamic nodes by the IDs of their parents. */
    public Map<String, List<Dynamic>> dynamicByParent() {
        return executedDynamic().stream()
                .collect(Collectors.groupingBy(
                        each -> each.original.getParentId().orElse("")));
    }

    /** Returns the number of dynamic tests that were disabled or aborted, or the largest number if the whole test was. */
    public long skipCount() {
        return skipReason != null
                ? Long.MAX_VALUE
                : dynamic.values().stream()
                        .filter(each -> each.skipReason != null)
                        .count();
    }
}
