package dev.ariadne.sim.junit;

import dev.ariadne.sim.batch.BadSettingException;
import dev.ariadne.sim.batch.DebuggedJvm;
import dev.ariadne.sim.batch.Options;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Implements {@code -Dsim.stopAt}: launches the test again in a {@link DebuggedJvm}, with the system properties and the options of this JVM. */
final class DebuggedTest {
    private DebuggedTest() {}

    /** Returns the entry that waits for the debugged JVM, if the user has requested one. */
    static Optional<TestEntry> entry(ExtensionContext context, Options options) {
        return options.get("sim.stopAt")
                .filter(where -> !DebuggedJvm.isThisOne())
                .map(where -> new TestEntry("stop at " + where, () -> run(context, options, where)));
    }

    private static void run(ExtensionContext context, Options options, String where)
            throws IOException, InterruptedException {
        Properties properties = (Properties) System.getProperties().clone();
        for (String name : List.of("sim.seed", "sim.faults", "sim.plan", NestedJupiter.AUTODETECTION)) {
            options.get(name).ifPresent(value -> properties.setProperty(name, value));
        }
        properties.setProperty("sim.shrink", "false");
        int port = options.number("sim.debugPort", 65_535, 5005);
        Process child = DebuggedJvm.of(DebuggedTest.class.getName(), List.of(NestedJupiter.idOf(context)), where, port)
                .redirectErrorStream(true)
                .start();
        try {
            try (OutputStream in = child.getOutputStream()) {
                properties.values().removeIf(value -> !(value instanceof String));
                properties.store(in, null);
            }
            child.inputReader().lines().forEach(System.out::println);
            if (child.waitFor() != 0) {
                throw new BadSettingException("-Dsim.stopAt: the replay did not halt. Check that it has the event '"
                        + where + "', and that port " + port + " is free.");
            }
        } finally {
            child.destroy();
        }
    }

    /** Runs the test with the given unique ID. Standard input supplies the system properties. */
    public static void main(String[] arguments) throws IOException {
        System.getProperties().load(System.in);
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectUniqueId(arguments[0]))
                        .build());
        System.exit(DebuggedJvm.hasHalted() ? 0 : 1);
    }
}
