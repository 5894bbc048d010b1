package properties;

import static org.assertj.core.api.Assertions.assertThat;
import static properties.Sample.failure;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimProperty;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each run with machines has its own copy of an enum, and a report performs further runs. */
@Tag("live")
class PropertyStatisticsTest {
    enum Parity {
        EVEN,
        ODD
    }

    static class OnMachines extends Sample {
        private static String host;

        @BeforeContainer
        static void name() {
            host = "client";
        }

        private static void collect(Sim sim) {
            sim.client(host, () -> Thread.sleep(1));
            sim.run();
            Statistics.collect(sim.seed() % 2 == 0 ? Parity.EVEN : Parity.ODD);
        }

        @Property(tries = 6)
        @SimProperty
        void covered(Sim sim, @ForAll boolean unused) {
            collect(sim);
            Statistics.coverage(coverage -> {
                coverage.check(Parity.ODD).count((Integer count) -> count == 3);
                coverage.checkQuery(values -> values.get(0) == Parity.EVEN).count((Integer count) -> count == 3);
            });
        }

        @Property(tries = 6)
        @SimProperty
        void uncovered(Sim sim, @ForAll boolean unused) {
            collect(sim);
            Statistics.coverage(coverage -> coverage.check(Parity.ODD).count((Integer count) -> count == 4));
        }

        @Property(tries = 6)
        @SimProperty
        boolean failing(Sim sim, @ForAll boolean unused) {
            collect(sim);
            return sim.seed() < 3;
        }
    }

    @Test
    void statistics_count_each_try_once() {
        assertThat(failure(OnMachines.class, "covered")).isEmpty();
        assertThat(failure(OnMachines.class, "uncovered")).contains("Count of 3");
        assertThat(failure(OnMachines.class, "failing")).contains("The property has returned false.");
    }
}
