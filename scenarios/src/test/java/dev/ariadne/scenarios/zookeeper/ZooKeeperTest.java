package dev.ariadne.scenarios.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.machines.MachineRun;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ZooKeeperTest {
    private static final ZooKeeper USUAL = new ZooKeeper(ZooKeeper.USUAL_VERSION);

    @Test
    void plan_contains_all_settings_of_a_run() throws Exception {
        for (long seed = 1; seed <= 20; seed++) {
            Plan plan = USUAL.plan(seed);
            assertThat(PlanText.read(PlanText.write(plan))).isEqualTo(plan);
            Map<String, String> knobs = EnsembleSettings.fromText(plan.knobs()).toText();
            knobs.put("scheduling", "random");
            assertThat(knobs).isEqualTo(plan.knobs());
            plan.operations()
                    .forEach(timed -> assertThat(
                                    PlannedCall.parse(timed.operation()).toText())
                            .isEqualTo(timed.operation()));
        }
    }

    /** The script {@code .ci/checks/findings} replays these plans. */
    @Test
    void saved_plans_of_found_bugs_can_be_parsed() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("systems/zookeeper/plans"))) {
            for (Path file : files.toList()) {
                Plan plan = PlanText.read(Files.readString(file));
                assertThat(EnsembleSettings.fromText(plan.knobs()).version())
                        .as("%s", file)
                        .startsWith("3.");
                plan.operations().forEach(timed -> PlannedCall.parse(timed.operation()));
            }
        }
    }

    @Test
    void plan_abbreviates_long_values() {
        assertThat(PlannedCall.parse("client=0 set a x*9000").value()).isEqualTo("x".repeat(9000));
        assertThat(PlannedCall.parse("client=0 set a x*").value()).isEqualTo("x*");
    }

    @Test
    void plan_lists_the_violations_that_its_run_ignores() throws Exception {
        List<String> known = List.of("cached out of order", "it's older");
        Plan plan = new ZooKeeper(ZooKeeper.USUAL_VERSION, known).plan(3);
        assertThat(ZooKeeper.known(PlanText.read(PlanText.write(plan)))).isEqualTo(known);
        assertThat(ZooKeeper.known(USUAL.plan(3))).isEmpty();
        ScenarioChoice choice =
                CommandLine.populateCommand(new ScenarioChoice(), "--known", known.get(0), "--known", known.get(1));
        assertThat(Reproduction.of(choice.words(ZooKeeper.NAME))
                        .with(SimOption.SEED, "3")
                        .text())
                .contains("--known 'cached out of order' --known 'it'\\''s older' --seed 3");
    }

    @Test
    void invalid_plans_are_rejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> EnsembleSettings.fromText(Map.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> EnsembleSettings.fromText(Map.of("version", "../../x")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EnsembleSettings.fromText(Map.of("version", "3.9.5", "server", "3")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EnsembleSettings.fromText(Map.of("version", "3.9.5", "servers", "many")));
        assertThatIllegalArgumentException().isThrownBy(() -> PlannedCall.parse("client=0 set a/b c"));
        assertThatIllegalArgumentException().isThrownBy(() -> PlannedCall.parse("client=0 set a"));
    }

    /** Maven downloads ZooKeeper on the first run. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void an_ensemble_survives_the_isolation_of_its_leader() {
        Plan plan = new Plan(
                ZooKeeper.NAME,
                1,
                new TreeMap<>(Map.of("version", USUAL.version(), "calm-millis", "5000", "busy-millis", "5000")),
                List.of(new TimedFault(6_000_000_000L, new Fault.Isolate(ZooKeeper.LEADER, 2_000_000_000L))),
                List.of(
                        new TimedOperation(5_000_000_000L, "client=0 create a x"),
                        new TimedOperation(7_000_000_000L, "client=1 set a y"),
                        new TimedOperation(7_000_000_000L, "client=2 read a")));
        MachineRun run = ZooKeeperRun.once(plan, new Trace(), Long.MAX_VALUE);
        assertThat(run.sim().violation()).isNull();
        assertThat(run.counts().get(Count.MESSAGES_CUT_OFF)).isPositive();
        assertThat(run.history().operations()).hasSizeGreaterThan(3);
    }
}
