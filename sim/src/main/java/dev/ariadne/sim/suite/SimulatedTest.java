package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.OutputFolder;
import dev.ariadne.sim.batch.ReplayLine;
import dev.ariadne.sim.batch.RunResult;
import dev.ariadne.sim.batch.SeedRunner;
import dev.ariadne.sim.batch.SeededTest;
import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** The simulation that executes an existing test with its own engine on one machine. */
final class SimulatedTest implements SeededTest {
    /** The name of the check that fails if the engine cannot select the test. */
    static final String IS_FOUND = "the engine finds the test again";

    static final String DOES_NOT_EXIT = "the test does not call System.exit";

    private static final Duration LONGEST_TEST = Duration.ofMinutes(30);

    /** The results of a run that its {@link RunResult} lacks. */
    static final class Observation {
        final Execution execution;
        volatile boolean isOver;
        volatile boolean isConcurrent;
        volatile boolean hasContainers;

        Observation(Execution execution) {
            this.execution = execution;
        }
    }

    final Intensity intensity;
    final SeedRunner runner;
    final OutputFolder folder;
    private final ReplayLine replay;
    private final ExistingTest test;
    private final SuiteSettings settings;
    private final Path project = Path.of("").toAbsolutePath().normalize();
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final Map<Sim, Observation> observations = Collections.synchronizedMap(new WeakHashMap<>());
    private volatile @Nullable Observation latest;

    SimulatedTest(ExistingTest test, Intensity intensity, SuiteSettings settings) {
        this.test = test;
        this.intensity = intensity;
        this.settings = settings;
        folder = new OutputFolder(test.name());
        replay = intensity.addTo(
                new ReplayLine(ReplayLine.ofTest(test.type(), test.method()).format(), settings.replayOptions()));
        runner = new SeedRunner(this, Budget.USUAL, settings.hang, folder, replay);
    }

    /** Returns the command that runs this simulation with one more option. */
    String command(String option, long value) {
        return replay.with(option, Long.toString(value)).text();
    }

    @Override
    public boolean isIsolated() {
        return true;
    }

    @Override
    public void run(Sim sim) {
        Observation observation = new Observation(new Execution(test));
        observations.put(sim, observation);
        latest = observation;
        intensity.applyTo(sim);
        sim.schedule().chargeMockCalls();
        sim.schedule().declareOwn(test.type().getName());
        TestMachine host = new TestMachine(sim, classes);
        Machine machine = host.machine();
        settings.build.applyTo(machine);
        sim.atEnd(() -> {
            observation.isConcurrent = TestProcess.isConcurrent(machine);
            observation.hasContainers = host.hasForwardedPorts();
        });
        new TestProcess(
                        test.type().getName(),
                        () -> execute(host, observation),
                        new ProjectFolder(project),
                        settings.processors)
                .startOn(machine);
        sim.always(
                "the test ends",
                host.runUntil(() -> observation.isOver || machine.exitStatus().isPresent(), LONGEST_TEST),
                () -> "It is still running after " + LONGEST_TEST.toMinutes() + " simulated minutes. "
                        + Services.state(machine));
        sim.always(
                DOES_NOT_EXIT,
                observation.isOver,
                () -> "exit status " + machine.exitStatus().orElse(0));
        sim.always(IS_FOUND, observation.execution.wasFound(), () -> test.id() + " was not executed");
    }

    private void execute(TestMachine host, Observation observation) throws Exception {
        host.enter();
        Launchers.execute(
                test.engineClass(),
                DiscoverySelectors.selectUniqueId(test.id()),
                settings.parameters,
                observation.execution);
        Throwable failure = observation.execution.failure();
        if (failure instanceof Error error) {
            throw error;
        } else if (failure != null) {
            throw failure instanceof Exception exception ? exception : new IllegalStateException(failure);
        }
        observation.isOver = true;
    }

    /** Returns the observation of a run, or null if the run hung. */
    @Nullable
    Observation observationOf(RunResult run) {
        return run.sim() == null ? null : observations.get(run.sim());
    }

    /** Returns the execution of the run that began last. */
    @Nullable
    Execution latestExecution() {
        Observation observation = latest;
        return observation == null ? null : observation.execution;
    }
}
