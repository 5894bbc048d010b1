package dev.ariadne.sim.junit;

import dev.ariadne.sim.text.Console;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Suggests the JVM options that make tests with machines faster, once in a JVM. */
final class JvmOptionsHint {
    private static final AtomicBoolean IS_DUE = new AtomicBoolean(true);

    private JvmOptionsHint() {}

    static void printOnce() {
        if (IS_DUE.getAndSet(false)) {
            forOptions(ManagementFactory.getRuntimeMXBean().getInputArguments()).ifPresent(Console::println);
        }
    }

    /** Returns the hint, or nothing if the options already set a compiler level. */
    static Optional<String> forOptions(List<String> jvmOptions) {
        return jvmOptions.stream().anyMatch(option -> option.startsWith("-XX:TieredStopAtLevel="))
                ? Optional.empty()
                : Optional.of("Hint: a short test with machines needs much less CPU time if its JVM has the options"
                        + " -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m. Put them in Surefire's argLine or"
                        + " Gradle's jvmArgs; see docs/troubleshooting.md#jvm-options.");
    }
}
