package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.search.Survey;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.advice.FaultedRun;
import dev.ariadne.sim.suite.advice.Oracles;
import dev.ariadne.sim.suite.advice.Oracles.Alarm;
import dev.ariadne.sim.suite.advice.ProjectCode;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one existing test with injected faults, one run at a time. */
final class FaultedTest {
    final ProjectCode code;
    private final SelectedTest test;
    private final SimulatedTests simulation;
    private volatile @Nullable FaultedRun latest;

    /** @param failure the test's exception or the violation that ended the run; null if the test passed */
    record Result(Ended run, FaultedRun observed, @Nullable SeedFailure failure) {
        Survey survey() {
            return run.survey(failure == null);
        }

        List<Alarm> alarms(Oracles oracles) {
            return observed.hasMetFault() ? oracles.check(observed, failure) : List.of();
        }
    }

    FaultedTest(SelectedTest test, Setup setup, SuiteSettings settings) {
        this.test = test;
        code = new ProjectCode(test.type());
        simulation = new SimulatedTests(setup, null, settings, host -> latest = new FaultedRun(host));
    }

    /** Returns nothing if the run has exceeded its real time, or has not reached the test. */
    Optional<Result> run(RunSpec spec) {
        latest = null;
        RunResult result = simulation.runner.run(spec);
        FaultedRun observed = latest;
        if (!(result instanceof Ended run) || observed == null) {
            return Optional.empty();
        }
        return simulation.attemptsOf(run).stream()
                .filter(attempt -> attempt.test().id().equals(test.id()))
                .findFirst()
                .map(attempt -> new Result(run, observed, attempt.failure()));
    }

    /** Saves the plan of a run, and returns the command that replays it. */
    String replayCommand(Result result) {
        return simulation.runner.command(result.run, null);
    }

    /** Returns the lines that say why the replay of a plan fails, or none if its fault leads to no finding. */
    List<String> check(Plan plan) {
        Optional<Oracles> oracles =
                run(RunSpec.replaying(plan.withFaults(List.of()))).map(calm -> new Oracles(code, calm.observed));
        Result result = run(RunSpec.replaying(plan)).orElse(null);
        if (oracles.isEmpty() || result == null || !result.observed.hasMetFault()) {
            return List.of(
                    "The plan's fault has had no effect. If the code has changed, run -Dsim.all=faults again without the plan.");
        }
        return result.alarms(oracles.get()).stream()
                .flatMap(alarm -> Stream.of(alarm.cause(), "  " + Attempt.oneLine(alarm.message())))
                .toList();
    }
}
