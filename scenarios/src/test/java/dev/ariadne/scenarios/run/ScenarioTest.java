package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Runs the first seeds of every scenario in each build. {@link LongScenarioTest} runs many more. */
class ScenarioTest {
    static final int SEEDS = 2;

    @SimTest(seeds = SEEDS)
    void calm(Sim sim) {
        play(Scenario.CALM, sim);
    }

    @SimTest(seeds = SEEDS)
    void lossy(Sim sim) {
        play(Scenario.LOSSY, sim);
    }

    @SimTest(seeds = SEEDS)
    void partitions(Sim sim) {
        play(Scenario.PARTITIONS, sim);
    }

    @SimTest(seeds = SEEDS)
    void crashes(Sim sim) {
        play(Scenario.CRASHES, sim);
    }

    @SimTest(seeds = SEEDS)
    void members(Sim sim) {
        play(Scenario.MEMBERS, sim);
    }

    @SimTest(seeds = SEEDS)
    void leases(Sim sim) {
        play(Scenario.LEASES, sim);
    }

    @SimTest(seeds = SEEDS)
    void slow(Sim sim) {
        play(Scenario.SLOW, sim);
    }

    @SimTest(seeds = SEEDS)
    void operators(Sim sim) {
        play(Scenario.OPERATORS, sim);
    }

    @SimTest(seeds = 16)
    void swarm(Sim sim) {
        play(Scenario.SWARM, sim);
    }

    @SimTest(seeds = SEEDS)
    void catastrophe(Sim sim) {
        play(Scenario.CATASTROPHE, sim);
    }

    @SimTest(seeds = SEEDS)
    void disk_and_crash(Sim sim) {
        play(Scenario.DISK_AND_CRASH, sim);
    }

    @SimTest(seeds = SEEDS)
    void reconfiguration(Sim sim) {
        play(Scenario.RECONFIGURATION, sim);
    }

    @SimTest(seeds = SEEDS)
    void long_partition(Sim sim) {
        play(Scenario.LONG_PARTITION, sim);
    }

    @SimTest(seeds = SEEDS, regressions = 11) // Seed 11 finds pre-votes of an earlier round.
    void short_reigns(Sim sim) {
        play(Scenario.SHORT_REIGNS, sim);
    }

    @SimTest(seeds = SEEDS)
    void overload(Sim sim) {
        play(Scenario.OVERLOAD, sim);
    }

    @SimTest(seeds = SEEDS)
    void unrestricted(Sim sim) {
        play(Scenario.UNRESTRICTED, sim);
    }

    @SimTest(seeds = SEEDS)
    void rewrites(Sim sim) {
        play(Scenario.REWRITES, sim);
    }

    @Test
    void every_scenario_has_a_test() {
        assertThat(Arrays.stream(ScenarioTest.class.getDeclaredMethods())
                        .filter(method -> method.isAnnotationPresent(SimTest.class))
                        .map(Method::getName))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(Scenario.values())
                        .map(scenario -> scenario.text().replace('-', '_'))
                        .toList());
    }

    static RunReport play(Scenario scenario, Sim sim) {
        RunReport report = SimScenario.play(scenario, sim);
        sim.always("decided", report.counts().get(Count.UNDECIDED) == 0, () -> "the checker gave up");
        return report;
    }
}
