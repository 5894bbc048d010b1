package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.replay.TestParts;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.junit.DebuggedTest;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.advice.FaultedRun;
import dev.ariadne.sim.suite.run.Mode;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.run.TestOutcome;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.util.List;
import java.util.stream.Stream;

/** Performs the runs of one test that the options select, such as the seed of a replay line. */
public final class Replay {
    /** The seeds with which the verification of a fix ends, unless the user requests others. */
    private static final int VERIFYING_SEEDS = 9;

    private Replay() {}

    /** @param order the tests of {@code -Dsim.order}; the test runs alone unless they include it */
    public static TestOutcome of(SelectedTest selected, List<SelectedTest> order, SuiteSettings settings) {
        SelectedTest test = order.stream()
                .filter(other -> other.id().equals(selected.id()))
                .findFirst()
                .orElse(selected);
        Setup setup = new Setup(order.contains(test) ? order : List.of(test), settings.conditions, settings.intensity);
        TestOutcome outcome = new TestOutcome();
        if (settings.mode == Mode.REQUESTS) {
            new RequestReplay(setup, settings)
                    .run()
                    .ifPresent(report -> outcome.failures.add(TestFailure.ofReplay(test, report)));
            return outcome;
        }
        String plan = settings.mode == Mode.FAULTS
                ? settings.options.get(SimOption.PLAN).orElse(null)
                : null;
        List<String> alarms = plan == null
                ? List.of()
                : new FaultedTest(test, setup, settings).check(settings.options.plan(SimOption.PLAN, plan));
        SimulatedTests simulation =
                new SimulatedTests(setup, test, settings, plan == null ? null : FaultedRun::permitFaults);
        if (plan == null) { // a test does not expect an injected fault, so the checks say nothing about such a run
            simulation.failAtNewFindings();
            Stream.of(SimOption.PLAN, SimOption.VERIFY)
                    .flatMap(option ->
                            settings.options.get(option).map(file -> settings.options.plan(option, file)).stream())
                    .forEach(saved -> FindingId.of(saved).ifPresent(simulation::failAt));
        }
        DebuggedTest.run(test.id(), settings.options);
        SimFailure report = null;
        try {
            new TestParts(simulation.runner, settings.options, test.type())
                    .list(() -> new BatchSettings(1, VERIFYING_SEEDS), List.of())
                    .forEach(part -> part.body().run());
        } catch (SimFailure failure) {
            report = failure;
        }
        if (plan != null) { // the test does not expect the fault, so only the oracles decide
            report = alarms.isEmpty()
                    ? null
                    : report == null ? new SimFailure(alarms, null) : report.withLine(0, String.join("\n", alarms));
        }
        if (report == null) {
            outcome.end(simulation.anyExecutionOf(test).orElseThrow(), Status.SIMULATED);
        } else {
            outcome.execution = simulation.anyExecutionOf(test).orElse(null);
            outcome.failures.add(TestFailure.ofReplay(test, report));
        }
        return outcome;
    }
}
