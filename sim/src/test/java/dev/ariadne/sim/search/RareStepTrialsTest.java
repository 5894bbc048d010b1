package dev.ariadne.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.List;
import org.junit.jupiter.api.Test;

class RareStepTrialsTest {
    private static final long SECOND = 1_000_000_000;

    private final Steps steps = new Steps();

    private void pass(String id, int line, long seconds) {
        Step step = new Step(id, List.of(new StackTraceElement("Store", "save", "Store.java", line)), true, line);
        steps.pass(1, steps.step(id, () -> step), Step.NO_PEER, seconds * SECOND);
    }

    @Test
    void only_a_rare_step_after_the_warm_up_gets_pairs_of_faults() {
        SimDisk disk = new SimDisk(new World(1, new Trace()), 1, DiskTiming.SSD);
        steps.record(machine -> disk.faults());
        steps.openWindow(List.of(1, 2));
        pass("00000001", 1, 0);
        for (int second = 0; second < 30; second++) {
            pass("00000002", 2, second);
        }
        pass("00000003", 3, 20);
        FaultSpace space = FaultSpace.ofServers(
                List.of(FaultKind.CRASH, FaultKind.PARTITION), List.of(1, 2), 3, 30 * SECOND, 6 * SECOND);
        Phase phase = new Phase(0, space, 30 * SECOND, Durations.of(space.timing(), 6 * SECOND, List.of()));

        List<Trial> trials = RareStepTrials.of(phase, List.copyOf(steps.visits()), 0, 1);

        String atSnapshot = "at-site node=1 site=Store.java:3@00000003 nth=1 inject=";
        String kill = "crash node=1 kind=PROCESS_KILL down=100000000";
        assertThat(trials)
                .map(trial -> trial.exact().lines().stream()
                        .map(line -> Math.round(line.offset() / 1e8) / 10.0 + " " + PlanText.write(line.fault()))
                        .toList())
                .containsExactly(
                        List.of("17.0 partition sides=2|1 for=6000000000", "17.0 " + atSnapshot + kill),
                        List.of("20.0 " + atSnapshot + "partition sides=1|2 for=6000000000", "22.0 " + kill),
                        List.of("20.0 " + atSnapshot + kill, "20.6 crash node=1 kind=POWER_FAILURE down=100000000"));
    }
}
