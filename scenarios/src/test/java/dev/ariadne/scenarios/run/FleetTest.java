package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // earlier releases offer this class
@Tag("live")
class FleetTest {
    @Test
    void runs_seeds_in_order_until_the_caller_stops() {
        List<RunReport> seen = new ArrayList<>();

        List<RunReport> reports = Fleet.run(Scenario.CALM, 5, 100, 2, () -> seen.size() < 2, seen::add);

        assertThat(reports)
                .isEqualTo(seen)
                .extracting(report -> report.plan().seed())
                .containsExactly(5L, 6L);
        assertThat(reports.get(0).hash())
                .isEqualTo(Run.of(Scenario.CALM.plan(5), new Trace()).hash());
        assertThat(Reproduction.of(reports.get(1))).contains("replay calm --seed 6");
    }
}
