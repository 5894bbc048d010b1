package dev.ariadne.sim.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.story.CauseFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiagnosisTest {
    private final List<Boolean> suspects = new ArrayList<>();

    @Test
    void faults_are_suspects_only_if_shrinking_has_shown_that_they_are_needed() {
        assertThat(areAllFaultsSuspects(Duration.ofMinutes(10))).isTrue();
        assertThat(areAllFaultsSuspects(Duration.ZERO)).isFalse();
    }

    /** Diagnoses a given plan, as a guided search does. */
    private boolean areAllFaultsSuspects(Duration shrinkTime) {
        suspects.clear();
        SeedRunner runner = new SeedRunner(
                new FailsAfterTwoCrashes(),
                Budget.USUAL,
                Duration.ofMinutes(5),
                new OutputFolder("DiagnosisTest"),
                ReplayLine.ofTest(DiagnosisTest.class, "test"));
        Plan plan = runner.run(1, null).plan();
        Diagnosis diagnosis = new Diagnosis(runner, shrinkTime, new Options(name -> Optional.empty()));
        assertThat(diagnosis.ofBatch(runner.run(1, plan), List.of())).hasMessageContaining("few starts");
        return suspects.get(0);
    }

    private final class FailsAfterTwoCrashes implements SeededTest {
        @Override
        public void run(Sim sim) {
            CauseFinder finder = (chronicle, isEveryFaultSuspect) -> {
                suspects.add(isEveryFaultSuspect);
                return List.of();
            };
            sim.world().trace().attach(finder);
            sim.lowLevel().machine("shop").main("programs.Ticker");
            Fault crash = new Fault.Crash(1, Crash.PROCESS_KILL, 1_000_000);
            sim.faults(List.of(new TimedFault(10_000_000, crash), new TimedFault(20_000_000, crash)));
            sim.runFor(Duration.ofMillis(30));
            sim.always("few starts", sim.supervisor().process(1).incarnations() < 3, () -> "three starts");
        }
    }
}
