package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.batch.TestParts;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.junit.DebuggedTest;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.advice.FaultedRun;
import java.util.List;

/** Performs the runs of one test that the options select, such as the seed of a replay line. */
final class Replay {
    /** The seeds with which the verification of a fix ends, unless the user requests others. */
    private static final int VERIFYING_SEEDS = 9;

    private Replay() {}

    /** @param order the tests of {@code -Dsim.order}; the test runs alone unless they include it */
    static Verdict of(SelectedTest selected, List<SelectedTest> order, SuiteSettings settings) {
        SelectedTest test = order.stream()
                .filter(other -> other.id().equals(selected.id()))
                .findFirst()
                .orElse(selected);
        Setup setup = new Setup(order.contains(test) ? order : List.of(test), settings.conditions, settings.intensity);
        if (settings.mode == Mode.REQUESTS) {
            return new RequestReplay(setup, settings).run();
        }
        String plan = settings.mode == Mode.FAULTS
                ? settings.options.get(SimOption.PLAN).orElse(null)
                : null;
        if (plan != null) {
            new FaultedTest(test, setup, settings).printAlarms(settings.options.plan(SimOption.PLAN, plan));
        }
        SimulatedTests simulation =
                new SimulatedTests(setup, test, settings, plan == null ? null : FaultedRun::permitFaults);
        DebuggedTest.run(test.id(), settings.options);
        try {
            new TestParts(simulation.runner, settings.options, test.type())
                    .list(() -> new SeedBatch.Settings(1, VERIFYING_SEEDS), List.of())
                    .forEach(part -> part.body().run());
        } catch (SimFailure failure) {
            String reason =
                    String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
            return Verdict.ofReport(
                    true, reason, simulation.anyExecutionOf(test).orElse(null), failure);
        }
        return Verdict.ofPassed(simulation.anyExecutionOf(test).orElseThrow());
    }
}
