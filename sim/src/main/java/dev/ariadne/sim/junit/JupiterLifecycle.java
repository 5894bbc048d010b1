package dev.ariadne.sim.junit;

import com.google.common.collect.Maps;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.junit.launch.BuildProperties;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.text.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** Executes a test of Jupiter in one run: directly, with a nested engine, or with a nested engine on a machine. */
final class JupiterLifecycle implements TestRuns.Lifecycle {
    private final AnnotatedTest test;
    private final Class<?> type;
    private final TestShape shape;
    private final String id;
    private final @Nullable Duration timeOnMachine;
    private final boolean hasClassLifecycle;
    private final boolean hasManagedStatics;
    private final Map<String, String> properties;
    private final Set<Map<String, String>> entries = Collections.synchronizedSet(new LinkedHashSet<>());

    /** Runs the test on JUnit's own classes; null if the test needs a nested engine. */
    private final @Nullable DirectCall direct;

    /** An error in the test's declaration, which would make every seed fail. */
    private volatile @Nullable RuntimeException rejection;

    private volatile @Nullable Execution latest;

    /**
     * @param id selects the method, or one invocation of it, inside a run
     * @param timeOnMachine the simulated time after which a test on a machine fails; null if the test runs on the run's own thread
     */
    JupiterLifecycle(AnnotatedTest test, String id, @Nullable Duration timeOnMachine) {
        this.test = test;
        this.id = id;
        this.timeOnMachine = timeOnMachine;
        type = test.type();
        shape = test.shape();
        hasClassLifecycle = shape.hasClassLifecycle();
        hasManagedStatics = shape.hasManagedStatics();
        properties = timeOnMachine == null ? Map.of() : BuildProperties.namedBy(shape.instanceTypes());
        boolean isPlain = timeOnMachine == null
                && !test.detectsExtensions()
                && test.context().getTestInstanceLifecycle().orElse(null) != TestInstance.Lifecycle.PER_CLASS
                && shape.isPlain(test.method());
        direct = isPlain ? new DirectCall(shape.instanceTypes(), test.method().getName()) : null;
    }

    @Override
    public boolean needsOwnClasses() {
        // Isolation needs the agent. Without the agent, the methods of the class that add no machine can still run.
        return timeOnMachine != null
                || (shape.instanceTypes().stream().anyMatch(TestClasses::useMachines) && Agent.tryInstall())
                || (direct == null && hasManagedStatics);
    }

    /** Returns the execution of the latest run on a machine. */
    Optional<Execution> latest() {
        return Optional.ofNullable(latest);
    }

    @Override
    public Optional<RuntimeException> rejection() {
        return Optional.ofNullable(rejection);
    }

    /** Publishes each distinct report entry of the runs so far. */
    void publishEntries() {
        List<Map<String, String>> all = new ArrayList<>(entries);
        entries.clear();
        all.forEach(entry -> test.context().publishReportEntry(Maps.transformValues(entry, Secrets::mask)));
    }

    @Override
    public void execute(Sim sim, @Nullable TestClasses classes) throws Exception {
        if (timeOnMachine != null) {
            runOnMachine(sim, Objects.requireNonNull(classes), timeOnMachine);
        } else {
            run(sim, classes == null ? shape.instanceTypes() : copiesIn(classes));
        }
    }

    private List<Class<?>> copiesIn(TestClasses classes) throws ClassNotFoundException {
        List<Class<?>> copies = new ArrayList<>();
        for (Class<?> each : shape.instanceTypes()) {
            copies.add(classes.find(each));
        }
        return copies;
    }

    /** Runs the simulation until the test has ended on its machine. */
    private void runOnMachine(Sim sim, TestClasses classes, Duration atMost) {
        NestedJupiter jupiter = new NestedJupiter(test, id, Map.of(), true);
        latest = jupiter.execution;
        TestMachine host = new TestMachine(sim, TestClasses.defaultOrigin());
        properties.forEach(host.machine()::property);
        AtomicBoolean isOver = new AtomicBoolean();
        classes.run(host.machine(), type, () -> {
            host.enter();
            jupiter.execute(sim);
            isOver.set(true);
        });
        try {
            boolean hasEnded = host.runUntil(isOver::get, atMost);
            if (!hasEnded) {
                host.throwIfDeadlocked(atMost);
            }
            sim.always(TestMachine.ENDS, hasEnded, () -> host.describeTimeout(atMost));
        } finally {
            entries.addAll(jupiter.execution.entries);
            SpringTests.findMissingServer(type, Simulator.of(sim).checks().where())
                    .ifPresent(error -> rejection = error);
        }
    }

    private void run(Sim sim, List<Class<?>> own) throws Exception {
        boolean isShared = own.equals(shape.instanceTypes());
        if (direct != null && isShared) {
            direct.run(sim);
        } else if (direct != null && !hasClassLifecycle && !hasManagedStatics) {
            new DirectCall(own, test.method().getName()).run(sim);
        } else {
            runNested(sim, isShared && hasClassLifecycle);
        }
    }

    private void runNested(Sim sim, boolean skipsClassLifecycle) throws Exception {
        NestedJupiter jupiter = new NestedJupiter(
                test, id, skipsClassLifecycle ? SharedClassLifecycle.settings(test.context()) : Map.of(), false);
        try {
            if (skipsClassLifecycle) {
                jupiter.execute(sim, SharedClassLifecycle.offerToNextEngine(test.detectsExtensions()));
            } else {
                jupiter.execute(sim);
            }
        } catch (ParameterResolutionException | ExtensionConfigurationException | BadSettingException e) {
            rejection = e;
            throw e;
        } finally {
            entries.addAll(jupiter.execution.entries);
        }
    }
}
