package dev.ariadne.sim.junit;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.thread.SimThread;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.platform.commons.support.AnnotationSupport;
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

    private static final String NO_RETRY = "An extension has handled the test's exception, probably to retry the test."
            + " Ariadne cannot retry a run, so the first failure decides the result.";

    private static final ThreadLocal<@Nullable NestedJupiter> CURRENT = new ThreadLocal<>();
    private static final String IS_NESTED = SimOption.NESTED.property;
    private static final TestEngine JUPITER = jupiter();

    /** The outer execution enforces timeouts in real time. */
    private static final Map<String, String> OVERRIDES = Map.of(IS_NESTED, "true", TIMEOUT_MODE, "disabled");

    final Execution execution;

    private final LauncherSession session = Launchers.open(JUPITER);
    private final Launcher launcher = session.getLauncher();
    private final TestPlan plan;
    private final Executions results;

    /**
     * Whether the run executes only one invocation of a custom template. The provider outside the run cannot see the result. If a handler hid a
     * failure in order to retry the test, no retry would follow.
     */
    private final boolean isFailureFinal;

    private @Nullable Throwable firstFailure;
    private @Nullable Sim sim;

    /**
     * Discovers the test. Discovery does not initialize the test class, so it can happen outside the machine that executes the test.
     *
     * @param id the unique ID of the method, or of one of its invocations
     * @param settings configuration parameters that replace those of the outer execution
     * @param isOnMachine whether a machine executes the test
     */
    NestedJupiter(AnnotatedTest test, String id, Map<String, String> settings, boolean isOnMachine) {
        boolean isCustom = TestShape.isCustomTemplate(test.method());
        isFailureFinal = (isCustom && AnnotationSupport.isAnnotated(test.method(), SimTest.class))
                || test.shape().hasCustomClassTemplate();
        // The outer execution has evaluated the conditions, except those for the invocations of a custom template.
        String inactiveConditions = isCustom
                ? "org.junit.*,"
                        + test.context()
                                .getConfigurationParameter(MethodConditions.DEACTIVATE)
                                .orElse("")
                : "*";
        plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(id))
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(Launchers.SEQUENTIAL)
                .configurationParameters(OVERRIDES)
                .configurationParameter(MethodConditions.DEACTIVATE, inactiveConditions)
                .configurationParameters(settings)
                .parentConfigurationParameters(new OuterParameters(test.context(), isOnMachine))
                .build());
        SelectedTest selected = new SelectedTest(
                JUPITER.getClass().getName(), id, test.type(), test.method().getName(), 1, id, 0, false, "");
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
        this.sim = sim;
        CURRENT.set(this);
        try (session) {
            launcher.execute(plan, ObjectArrays.concat(listeners, results));
        } finally {
            CURRENT.remove();
        }
        if (execution.failure == null && firstFailure != null) {
            Simulator.of(sim).alarms().remarks.note(NO_RETRY);
            execution.failure = firstFailure;
        }
        execution.throwIfFailed();
        if (execution.isDisabled && execution.test.id().endsWith(")]")) {
            throw new BadSettingException("A condition enables " + execution.test.name()
                    + " on the real JVM, but disables it on a machine: " + execution.skipReason);
        } else if (execution.skipReason != null) {
            throw new TestAbortedException(execution.skipReason);
        } else if (!execution.hasEnded) {
            throw new BadSettingException("JUnit did not find the test again inside the simulation."
                    + " A source of arguments must provide the same arguments every time.");
        }
    }

    /** Returns the run whose test the current thread executes. */
    static Sim currentRun() {
        NestedJupiter current = CURRENT.get();
        return Objects.requireNonNull(
                current == null ? null : current.sim, "an extension has moved the simulated test to another thread");
    }

    /** Calls a method of the test, and sees its exception before any handler does. */
    static void observe(Invocation<Void> method) throws Throwable {
        try {
            method.proceed();
        } catch (Throwable thrown) {
            NestedJupiter current = CURRENT.get();
            if (current != null
                    && current.isFailureFinal
                    && current.firstFailure == null
                    && !RunResult.isAssumption(thrown)) {
                current.firstFailure = thrown;
            }
            throw thrown;
        }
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
