package linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.Variation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The variation of directory listings also applies to a Linux program. */
@Tag("live")
class ListingOrderTest {
    private static List<String> listing(Map<String, String> knobs) {
        List<String> names = new ArrayList<>();
        Simulation simulation = sim -> {
            Machine machine = sim.server(
                    "box", Linux.program("sh"), "-c", "mkdir data && cd data && touch a b c d e f && ls -U1");
            sim.await(
                    "the exit",
                    Duration.ofMinutes(1),
                    () -> machine.exitStatus().isPresent());
            names.addAll(machine.log().lines().toList());
        };
        assertThat(Simulator.play(simulation, RunSpec.ofSeed(1).withKnobs(knobs), Budget.USUAL, new Trace())
                        .violation())
                .isNull();
        return names;
    }

    @Test
    void only_a_varied_run_lists_files_out_of_order() {
        Programs.require("sh");
        List<String> regular = listing(Map.of());

        assertThat(regular).hasSize(6).isSorted();
        assertThat(listing(Map.of(Variation.LISTING_ORDER.knob, "true")))
                .isNotEqualTo(regular)
                .containsExactlyInAnyOrderElementsOf(regular);
    }
}
