package dev.ariadne.sim.junit;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.settings.BadSettingException;
import dev.ariadne.sim.thread.SimThread;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.opentest4j.TestAbortedException;

/**
 * Executes one test with a second Jupiter engine inside a run. That engine creates the instance, extensions and parameters from the classes of
 * the context class loader, so every JUnit feature applies to the run's own classes.
 */
final class NestedJupiter {
    static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.enabled";

    static final String TIMEOUT_MODE = "junit.jupiter.execution.timeout.mode";

    private static final ThreadLocal<Sim> CURRENT = new ThreadLocal<>();
    private static final String IS_NESTED = SimOption.NESTED.property;
    private static final TestEngine JUPITER = jupiter();

    /** The outer execution has already evaluated JUnit's execution conditions, and it enforces timeouts in real time. */
    private static final Map<String, String> OVERRIDES =
            Map.of(IS_NESTED, "true", MethodConditions.DEACTIVATE, "*", TIMEOUT_MODE, "disabled");

    final Execution execution;

    private final LauncherSession session = Launchers.open(JUPITER);
    private final Launcher launcher = session.getLauncher();
    private final TestPlan plan;
    private final Executions results;

    /**
     * Discovers the test. Discovery does not initialize the test class, so it can happen outside the machine that executes the test.
     *
     * @param id the unique ID of the method, or of one of its invocations
     * @param settings configuration parameters that replace those of the outer execution
     * @param isOnMachine whether a machine executes the test
     */
    NestedJupiter(AnnotatedTest test, String id, Map<String, String> settings, boolean isOnMachine) {
        plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(id))
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(Launchers.SEQUENTIAL)
                .configurationParameters(OVERRIDES)
                .configurationParameters(settings)
                .parentConfigurationParameters(new OuterParameters(test.context(), isOnMachine))
                .build());
        SelectedTest selected = new SelectedTest(
                JUPITER.getClass().getName(), id, test.type(), test.method().getName(), 1, id, 0, false);
        results = new Executions(List.of(selected), () -> 0, () -> false, current -> {});
        execution = results.of(selected);
    }

    /** Returns whether a context belongs to an execution inside a run. */
    static boolean contains(ExtensionContext context) {
        return context.getConfigurationParameter(IS_NESTED).isPresent();
    }

    /**
     * Executes the test on the current thread, from {@code @BeforeAll} to {@code @AfterAll}. Throws its first failure, or else the assumption that
     * has aborted it.
     */
    void execute(Sim sim, TestExecutionListener... listeners) throws Exception {
        CURRENT.set(sim);
        try (session) {
            launcher.execute(plan, ObjectArrays.concat(listeners, results));
        } finally {
            CURRENT.remove();
        }
        execution.throwIfFailed();
        if (execution.skipReason != null) {
            throw new TestAbortedException(execution.skipReason);
        } else if (!execution.hasEnded) {
            throw new BadSettingException("JUnit did not find the test again inside the simulation."
                    + " A source of arguments must provide the same arguments every time.");
        }
    }

    /** Returns the run whose test the current thread executes. */
    static Sim currentRun() {
        return Objects.requireNonNull(CURRENT.get(), "an extension has moved the simulated test to another thread");
    }

    private static TestEngine jupiter() {
        return ServiceLoader.load(TestEngine.class, TestEngine.class.getClassLoader()).stream()
                .filter(engine -> engine.type().getName().startsWith("org.junit.jupiter."))
                .findFirst()
                .orElseThrow(() -> new BadSettingException(
                        "junit-jupiter-engine and junit-platform-launcher must be on the class path of the tests"))
                .get();
    }

    /** Reads the outer configuration, including the real system properties, on any thread. */
    private record OuterParameters(ExtensionContext outer, boolean isOnMachine) implements ConfigurationParameters {
        @Override
        public Optional<String> get(String key) {
            return isOnMachine
                    ? SimThread.simulate(() -> outer.getConfigurationParameter(key))
                    : outer.getConfigurationParameter(key);
        }

        @Override
        public Optional<Boolean> getBoolean(String key) {
            return get(key).map(Boolean::parseBoolean);
        }

        @Override
        @SuppressWarnings("deprecation") // abstract in JUnit 5
        public int size() {
            return 0;
        }

        @Override
        public Set<String> keySet() {
            return Set.of();
        }
    }
}
