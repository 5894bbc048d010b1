package dev.ariadne.scenarios.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProductionScenarioTest {
    @ParameterizedTest
    @ValueSource(strings = {ProductionScenario.STORE_NAME, ProductionScenario.REPLICA_NAME})
    void generated_plans_are_valid_after_they_were_saved(String name) throws IOException {
        for (long seed = 1; seed <= 100; seed++) {
            Plan plan = new ProductionScenario(name).plan(seed);
            Plan saved = PlanText.read(PlanText.write(plan));

            assertThat(saved).isEqualTo(plan);
            assertThat(ProductionSettings.fromText(saved.knobs()).toText()).isEqualTo(plan.knobs());
            assertThat(saved.operations())
                    .allSatisfy(timed ->
                            assertThat(Situation.parse(timed.operation())).isNotNull());
        }
    }

    @Test
    void ten_cycles_of_seeds_have_every_kind_of_situation_and_ordinary_faults() {
        List<Plan> plans = LongStream.range(500, 500 + 10L * Theme.values().length)
                .mapToObj(new ProductionScenario(ProductionScenario.STORE_NAME)::plan)
                .toList();
        List<String> lines = plans.stream()
                .flatMap(plan -> plan.operations().stream())
                .map(TimedOperation::operation)
                .toList();

        for (Situation.Kind kind : Situation.Kind.values()) {
            assertThat(lines).anyMatch(line -> line.startsWith(Situation.PREFIX + Parameters.word(kind)));
        }
        assertThat(String.join(" ", lines)).contains("nodes=leader", "nodes=follower", "nodes=all");
        for (Overlap overlap : EnumSet.complementOf(EnumSet.of(Overlap.NONE))) {
            assertThat(lines).anyMatch(line -> line.endsWith("during=" + Parameters.word(overlap)));
        }
        assertThat(plans).anyMatch(plan -> !plan.faults().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            knob founders 5                                    | knob founders must not exceed the 3 nodes
            knob commands send                                 | knob commands must be one of [submit, execute]
            op 0 client=1 get k                                | write 'operator KIND NAME=VALUE...'
            op 0 operator upgrade to=2                         | the kind must be one of [slow, catch-up,
            op 0 operator handover by=force                    | by must be one of [transfer, removal, shutdown, abdication]
            op 0 operator handover by=removal to=2             | unknown parameter 'to'; the parameters are [by]
            op 0 operator slow nodes=all part=disk             | the parameter millis is missing
            op 0 operator slow nodes=all part=disk millis=slow | millis must be a whole number
            """)
    void invalid_plan_is_rejected(String line, String message) throws IOException {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario production\nseed 1\n" + line + "\nend\n");

        assertThatThrownBy(() -> ProductionRun.of(plan, new Trace(), Long.MAX_VALUE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
