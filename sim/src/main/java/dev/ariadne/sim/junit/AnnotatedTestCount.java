package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Counts the tests with {@link SimTest} or {@link OnMachine} that this JVM has run. A build that has only such tests has simulated something. */
@Internal
public final class AnnotatedTestCount {
    private static final AtomicInteger BEGUN = new AtomicInteger();

    private AnnotatedTestCount() {}

    /** Counts a test, and checks the options for it. */
    static void begin(Options options, OptionCheck.TestKind kind) {
        OptionCheck.check(options, kind);
        BEGUN.incrementAndGet();
    }

    public static int count() {
        return BEGUN.get();
    }
}
