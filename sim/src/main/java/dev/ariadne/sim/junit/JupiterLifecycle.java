package dev.ariadne.sim.junit;

import com.google.common.collect.Maps;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.junit.launch.BuildProperties;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.schedule.ScheduleCost;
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

/** Executes a test of Jupiter in one run: directly or with a nested engine, and either on the run's own thread or on a machine. */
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

    /** The direct call for the latest copy of the test's classes, which later runs usually reuse. */
    private volatile @Nullable DirectCall directOfCopy;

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
        boolean isPlain = !test.detectsExtensions()
                && test.context().getTestInstanceLifecycle().orElse(null) != TestInstance.Lifecycle.PER_CLASS
                && shape.isPlain(test.method());
        direct = isPlain ? new DirectCall(shape.instanceTypes(), test.method()) : null;
    }

    @Override
    public boolean needsOwnClasses() {
        // Isolation needs the agent. Without the agent, the methods of the class that add no machine can still run.
        return timeOnMachine != null
                || (shape.instanceTypes().stream().anyMatch(TestClasses::useMachines) && Agent.tryInstall())
                || (direct == null && hasManagedStatics);
    }

    /** Returns the execution of the latest run on a machine, if that run had a nested engine. */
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

    /** Returns null if the test needs a nested engine for its own copy of the classes. */
    private @Nullable DirectCall directCallOf(List<Class<?>> copies) {
        if (direct == null || hasClassLifecycle || hasManagedStatics) {
            return null;
        }
        DirectCall call = directOfCopy;
        if (call == null || !call.instanceTypes.equals(copies)) {
            call = new DirectCall(copies, test.method());
            directOfCopy = call;
        }
        return call;
    }

    private void runOnMachine(Sim sim, TestClasses classes, Duration atMost) throws ClassNotFoundException {
        DirectCall call = directCallOf(copiesIn(classes));
        if (call != null) {
            runOnMachine(sim, classes, atMost, () -> call.run(sim));
            return;
        }
        NestedJupiter jupiter = nestedEngine(sim, Map.of());
        latest = jupiter.execution;
        try {
            runOnMachine(sim, classes, atMost, () -> jupiter.execute(sim));
        } finally {
            entries.addAll(jupiter.execution.entries);
        }
    }

    private NestedJupiter nestedEngine(Sim sim, Map<String, String> settings) {
        Simulator.of(sim).schedule().addOverhead(ScheduleCost.NESTED_ENGINE);
        return new NestedJupiter(test, id, settings, timeOnMachine != null);
    }

    /** Runs the simulation until the test has ended on its machine. */
    private void runOnMachine(Sim sim, TestClasses classes, Duration atMost, Task lifecycle) {
        TestMachine host = new TestMachine(sim, TestClasses.defaultOrigin());
        properties.forEach(host.machine()::property);
        AtomicBoolean isOver = new AtomicBoolean();
        classes.run(host.machine(), type, () -> {
            host.enter();
            lifecycle.run();
            isOver.set(true);
        });
        try {
            boolean hasEnded = host.runUntil(isOver::get, atMost);
            if (!hasEnded) {
                host.throwIfDeadlocked(atMost);
            }
            sim.always(TestMachine.ENDS, hasEnded, () -> host.describeTimeout(atMost));
        } finally {
            SpringTests.findMissingServer(type, Simulator.of(sim).checks().where())
                    .ifPresent(error -> rejection = error);
        }
    }

    private void run(Sim sim, List<Class<?>> own) throws Exception {
        boolean isShared = own.equals(shape.instanceTypes());
        DirectCall call = isShared ? direct : directCallOf(own);
        if (call != null) {
            call.run(sim);
        } else {
            runNested(sim, isShared && hasClassLifecycle);
        }
    }

    private void runNested(Sim sim, boolean skipsClassLifecycle) throws Exception {
        NestedJupiter jupiter =
                nestedEngine(sim, skipsClassLifecycle ? SharedClassLifecycle.settings(test.context()) : Map.of());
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
