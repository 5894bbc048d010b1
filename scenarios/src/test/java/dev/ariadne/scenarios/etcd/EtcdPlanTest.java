package dev.ariadne.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests need no etcd. */
class EtcdPlanTest {
    @Test
    void saved_plan_keeps_its_settings_and_its_scenario() throws Exception {
        for (String name : new String[] {"etcd", "etcd-serializable"}) {
            Plan plan = ScenarioChoice.named(name).plan(7);
            assertThat(PlanText.read(PlanText.write(plan))).isEqualTo(plan);
            assertThat(EtcdSettings.fromText(plan.knobs()).toText()).isEqualTo(plan.knobs());
            assertThat(ScenarioChoice.of(plan).text()).isEqualTo(name);
        }
    }

    @Test
    void the_two_scenarios_differ_only_in_their_reads() {
        for (long seed = 1; seed <= 10; seed++) {
            assertThat(PlanText.write(new Etcd(true).plan(seed)))
                    .isEqualTo(PlanText.write(new Etcd(false).plan(seed))
                            .replace("scenario etcd", "scenario etcd-serializable")
                            .replace("serializable-reads 0", "serializable-reads 1"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            knob nodes 5             | unknown knob 'nodes'
            knob clients many        | between 1 and 64, not 'many'
            knob pre-vote 2          | between 0 and 1, not '2'
            op 1 client=0 watch k    | not supported for etcd
            op 1 client=4 get k      | there are clients 0 to 3
            """)
    void invalid_plan_is_rejected_before_a_server_starts(String line, String reason) throws Exception {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario etcd\nseed 1\n" + line + "\nend\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EtcdRun.of(plan, new Trace(), Long.MAX_VALUE))
                .withMessageContaining(reason);
    }
}
