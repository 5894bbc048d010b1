package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class BacktracesTest {
    /** The first machine installs the agent, which opens the JDK's private fields. */
    @BeforeAll
    static void installAgent() {
        assertThat(Simulator.of(Sim.play(
                                sim -> sim.server("idle", BacktracesTest.class).start(), 1, Budget.USUAL, new Trace()))
                        .hasMachines())
                .isTrue();
    }

    public static void main(String[] arguments) {}

    private static OptionalLong below(int frames) {
        return frames == 0 ? Backtraces.fingerprint() : below(frames - 1);
    }

    @Test
    void fingerprint_depends_on_the_line_of_a_distant_caller() {
        List<OptionalLong> ofOneLine = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            ofOneLine.add(below(100));
        }

        assertThat(ofOneLine.get(0)).isPresent().isEqualTo(ofOneLine.get(1)).isNotEqualTo(below(100));
    }

    @Test
    void stack_that_may_be_truncated_has_no_fingerprint() {
        assertThat(below(1_100)).isEmpty();
    }
}
