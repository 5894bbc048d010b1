package dev.ariadne.sim.suite;

import java.util.List;
import java.util.Map;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Creates JUnit launchers that use only the given engines, and none of the build's listeners and filters. */
final class Launchers {
    private Launchers() {}

    static Launcher of(TestEngine engine) {
        return LauncherFactory.create(LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .addTestEngines(engine)
                .build());
    }

    /** Executes tests on the current thread, with an engine and test classes from the context class loader. */
    static void execute(
            String engineClass, DiscoverySelector tests, Map<String, String> parameters, TestExecutionListener listener)
            throws ReflectiveOperationException {
        TestEngine engine = Class.forName(
                        engineClass, true, Thread.currentThread().getContextClassLoader())
                .asSubclass(TestEngine.class)
                .getConstructor()
                .newInstance();
        of(engine)
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(List.of(tests))
                                .configurationParameters(parameters)
                                .build(),
                        listener);
    }
}
