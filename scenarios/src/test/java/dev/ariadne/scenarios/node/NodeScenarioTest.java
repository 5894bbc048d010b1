package dev.ariadne.scenarios.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.FaultTimeline;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeScenarioTest {
    @Test
    void first_ten_seeds_have_the_advertised_faults_and_operations() {
        List<Plan> plans =
                LongStream.rangeClosed(1, 10).mapToObj(new NodeScenario()::plan).toList();

        assertThat(plans.stream().map(PlanText::write).collect(Collectors.joining()))
                .contains(
                        "kind=PROCESS_KILL",
                        "power-loss",
                        "fail-disk",
                        "stall-disk",
                        "fill-disk",
                        "stop node",
                        " leased ")
                .contains("operator replace ", "operator replace-with-new-id", "*1048576", "quota-kib 100", "nodes 5");
        assertThat(plans.stream()
                        .flatMap(plan -> new FaultTimeline(plan.faults(), List.of()).during(0, Long.MAX_VALUE)))
                .anyMatch(outage ->
                        outage.end() - outage.start() >= Duration.ofMinutes(2).toNanos());
    }

    @Test
    void large_value_keeps_its_name_only_while_it_is_intact() {
        Bytes name = Bytes.utf8(LargeValues.name("v1.7", 4_096));
        byte[] value = LargeValues.expand(name).toByteArray();

        assertThat(value).hasSize(4_096);
        assertThat(LargeValues.abbreviate(Bytes.copyOf(value))).isEqualTo(name);
        assertThat(LargeValues.abbreviate(Bytes.wrap(Arrays.copyOf(value, 4_095))))
                .isNotEqualTo(name);
        value[3_000]++;
        assertThat(LargeValues.abbreviate(Bytes.copyOf(value))).isNotEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            knob nodes 2               | knob nodes must be a whole number between 3 and 7
            knob node 3                | unknown knob 'node'
            fault 1 wipe node=1 down=9 | does not support the fault 'wipe node=1 down=9'
            """)
    void invalid_plan_is_rejected(String line, String message) throws IOException {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario node\nseed 1\n" + line + "\nend\n");

        assertThatThrownBy(() -> NodeRun.of(plan, new Trace(), Long.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
