package dev.ariadne.sim.junit;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.batch.TestPart;
import dev.ariadne.sim.engine.run.DebuggedJvm;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Implements {@code -Dsim.stopAt} in a JVM that no debugger can attach to. It launches the test again in a {@link DebuggedJvm}, with the system
 * properties and the options of this JVM.
 */
@Internal
public final class DebuggedTest {
    /** Begins the line with which the debugged JVM reports that the stop has failed. */
    private static final String ERROR = "error in the debugged JVM: ";

    private DebuggedTest() {}

    private static Optional<String> requested(Options options) {
        return options.get(SimOption.STOP_AT).filter(where -> !Jdwp.isLoaded());
    }

    /** Returns the part that waits for the debugged JVM, if the options need one. */
    static Optional<TestPart> part(AnnotatedTest test) {
        return requested(test.options())
                .map(where -> new TestPart("stop at " + where, () -> run(test.id(), test.options())));
    }

    /** Runs the test with the given unique ID in a debugged JVM and waits for it, if the options need one. */
    public static void run(String id, Options options) {
        try {
            Optional<String> where = requested(options);
            if (where.isPresent()) {
                launch(id, options, where.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the debugged JVM", e);
        }
    }

    private static void launch(String id, Options options, String where) throws IOException, InterruptedException {
        Properties properties = (Properties) System.getProperties().clone();
        for (SimOption option : SimOption.values()) {
            options.get(option).ifPresent(value -> properties.setProperty(option.property, value));
        }
        options.parameters()
                .apply(NestedJupiter.AUTODETECTION)
                .ifPresent(value -> properties.setProperty(NestedJupiter.AUTODETECTION, value));
        properties.setProperty(SimOption.SHRINK.property, "false");
        int port = options.number(SimOption.DEBUG_PORT, 65_535, 5005);
        Process child = DebuggedJvm.of(DebuggedTest.class.getName(), List.of(id), where, port)
                .redirectErrorStream(true)
                .start();
        try {
            try (OutputStream in = child.getOutputStream()) {
                properties.values().removeIf(value -> !(value instanceof String));
                properties.store(in, null);
            }
            List<String> errors = new ArrayList<>();
            child.inputReader().lines().forEach(line -> {
                if (line.startsWith(ERROR)) {
                    errors.add(line.substring(ERROR.length()));
                } else {
                    Console.println(line);
                }
            });
            int status = child.waitFor();
            if (!errors.isEmpty()) {
                throw new BadSettingException(errors.get(0));
            } else if (status != 0) {
                throw new BadSettingException("-Dsim.stopAt: the replay did not halt. Check that it has the event '"
                        + where + "', and that port " + port + " is free; -Dsim.debugPort chooses another port.");
            }
        } finally {
            child.destroy();
        }
    }

    /** Runs the test with the given unique ID. Standard input supplies the system properties. */
    public static void main(String[] arguments) throws IOException {
        System.getProperties().load(System.in);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectUniqueId(arguments[0]))
                                .build(),
                        new TestExecutionListener() {
                            @Override
                            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                                if (result.getThrowable().orElse(null) instanceof BadSettingException error) {
                                    Console.println(ERROR + error.getMessage());
                                }
                            }
                        });
        System.exit(DebuggedJvm.hasHalted() ? 0 : 1);
    }
}
