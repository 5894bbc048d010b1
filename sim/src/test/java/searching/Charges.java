package searching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.Collections;
import org.junit.jupiter.api.condition.EnabledIf;

/** The sample of {@link ReleasedFindingsTest}. Version 0.6.0 has written files for this class, and they depend on its statements and line numbers. */
@EnabledIf(Launches.IS_LAUNCHED)
class Charges {
    static final String BUGS = "charges.bugs";

    private final String bugs = System.getProperty(BUGS, "");

    private void charge(String id) {
        boolean isLost = bugs.contains("lost") && id.equals("app-1");
        boolean isDoubled = bugs.contains("doubled") && id.equals("app-3");
        assertThat(Collections.nCopies(isLost ? 0 : isDoubled ? 2 : 1, id)).hasSize(1);
    }

    @SimTest(seeds = 2)
    void once(Sim sim) {
        sim.workload("app", this::charge).threads(1);
        sim.run();
        assertThat(bugs.contains("stock") ? -1 : 0).as("stock").isZero();
    }
}
