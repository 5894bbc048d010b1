package dev.ariadne.sim.suite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.TestIdentifier;

/** One execution of an {@link ExistingTest}, which {@link Executions} fills in. */
final class Execution {
    /** A test or container that was registered during the execution. */
    static final class Dynamic {
        final TestIdentifier original;

        @Nullable
        Throwable failure;

        @Nullable
        String skipReason;

        Dynamic(TestIdentifier original) {
            this.original = original;
        }
    }

    final ExistingTest test;

    /** The dynamic nodes by their IDs, in the order of their registration, in which a container precedes its children. */
    final Map<String, Dynamic> dynamic = new LinkedHashMap<>();

    /** The first exception of the test, of its dynamic tests, or of the set-up or clean-up of its class. */
    @Nullable
    Throwable failure;

    /** Why the test was disabled or aborted, or null if it ran. */
    @Nullable
    String skipReason;

    boolean hasEnded;

    /** Whether a thread other than the main thread ran during the test or its set-up. */
    boolean isConcurrent;

    /** The servers and programs that a plain JVM has kept the test's class from using, until the test ended. */
    List<String> blocked = List.of();

    Execution(ExistingTest test) {
        this.test = test;
    }

    /** Returns the number of dynamic tests that were disabled or aborted, or the largest number if the whole test was. */
    long skipCount() {
        return skipReason != null
                ? Long.MAX_VALUE
                : dynamic.values().stream()
                        .filter(each -> each.skipReason != null)
                        .count();
    }
}
