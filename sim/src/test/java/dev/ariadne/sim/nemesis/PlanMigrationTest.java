package dev.ariadne.sim.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import services.TestServers;

class PlanMigrationTest {
    private static String storedText() throws IOException {
        return Resources.toString(Resources.getResource(PlanMigrationTest.class, "retired-knobs.plan"), UTF_8);
    }

    @Test
    void plan_loses_only_its_retired_knobs() throws IOException {
        Plan plan = PlanText.read(storedText());

        assertThat(plan.knobs())
                .isEqualTo(Map.of(
                        "filesystem", "xfs",
                        "scheduling", "random",
                        "size", "3",
                        "workload.learning-before-races", "true",
                        "saved.unused", "none"));
        assertThat(PlanText.write(plan).lines().filter(line -> !line.startsWith("knob ")))
                .containsExactlyElementsOf(storedText()
                        .lines()
                        .filter(line -> !line.startsWith("knob "))
                        .toList());
    }

    @Test
    void migrated_plan_runs_with_all_its_faults_and_picks() throws IOException {
        Plan plan = PlanText.read(storedText());

        Sim run = Simulator.play(
                sim -> {
                    assertThat(sim.pick("size", 1, 1_000)).isEqualTo(3);
                    sim.server("server", TestServers.Echo.class).readyOnPort(7000);
                    sim.run(Faults.of(FaultKind.PAUSE, FaultKind.POWER_LOSS).during(Duration.ofSeconds(4)));
                },
                RunSpec.replaying(plan),
                Budget.USUAL,
                new Trace());

        assertThat(run.violation()).isNull();
        assertThat(plan.faults()).hasSize(2).allMatch(run.nemesis()::hasHappened);
    }

    @Test
    void pick_with_the_name_of_a_retired_knob_stays() throws IOException {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario sim\nseed 1\nknob episodes 3\nknob system-calls 1\nend\n");

        assertThat(plan.knobs()).isEqualTo(Map.of("episodes", "3", "system-calls", "1"));
    }
}
