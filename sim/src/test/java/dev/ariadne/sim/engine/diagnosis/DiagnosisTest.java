package dev.ariadne.sim.engine.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import programs.Ticker;

class DiagnosisTest {
    @Test
    void violation_of_an_oracle_shows_the_events_even_if_the_run_has_machines() {
        ReplayLine replay = ReplayLine.ofTest(DiagnosisTest.class, "test");
        OutputFolder folder = new OutputFolder("DiagnosisTest");
        SeedRunner runner =
                new SeedRunner(DiagnosisTest::failAfterTwoCrashes, Budget.USUAL, Duration.ofMinutes(5), folder, replay);
        TracedRun run = TracedRun.of(runner, 1, null, line -> {});
        SeedFailure failure =
                new SeedFailure(1, "", run.result().violation(), new FailureKind.NoStack("three starts", null));
        assertThat(run.chronicle().activities()).isNotEmpty();
        RunResult failed = RunResult.of(
                1,
                null,
                run.result().trace(),
                run.result().counts(),
                run.result().asEnded().sim(),
                failure);
        TracedRun ofOracle = new TracedRun(failed, run.chronicle(), run.page(), run.files());
        Diagnoser diagnoser = new Diagnoser(runner, 0, new Options(name -> Optional.empty()));
        assertThat(FailureReport.of(diagnoser.describe(ofOracle)).lines())
                .anyMatch(line -> line.contains("BROKEN few starts"));
    }

    private static void failAfterTwoCrashes(Sim sim) {
        sim.server("shop", Ticker.class);
        Fault crash = new Fault.Crash(1, Crash.PROCESS_KILL, 1_000_000);
        Simulator.of(sim).faults(List.of(new TimedFault(10_000_000, crash), new TimedFault(20_000_000, crash)));
        sim.runFor(Duration.ofMillis(30));
        sim.always("few starts", sim.supervisor().process(1).incarnations() < 3, () -> "three starts");
    }
}
