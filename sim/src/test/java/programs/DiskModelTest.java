package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Plan;
import java.io.FileOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how a test chooses a file system, and how that choice affects a machine. */
class DiskModelTest {
    private static final Simulation ONE_MACHINE = sim -> sim.server("host", Ticker.class);

    @Test
    void each_seed_chooses_ext4_or_xfs_and_its_plan_keeps_the_choice() {
        List<Sim> runs = LongStream.rangeClosed(1, 10)
                .mapToObj(seed -> Plays.play(seed, ONE_MACHINE))
                .toList();

        assertThat(runs).extracting(run -> Simulator.of(run).diskModel()).containsOnly(DiskModel.EXT4, DiskModel.XFS);
        for (Sim run : runs) {
            assertThat(Simulator.of(Plays.replay(Simulator.of(run).plan(), ONE_MACHINE))
                            .diskModel())
                    .isEqualTo(Simulator.of(run).diskModel());
        }
    }

    @Test
    void a_plan_without_the_knob_uses_the_strict_model() {
        Plan plan = new Plan("sim", 1, new TreeMap<>(), List.of(), List.of());

        assertThat(Simulator.of(Plays.replay(plan, ONE_MACHINE)).diskModel()).isEqualTo(DiskModel.STRICT);
    }

    @Test
    void the_model_cannot_change_after_the_first_machine() {
        Simulation late = sim -> {
            ONE_MACHINE.run(sim);
            sim.diskModel(DiskModel.STRICT);
        };

        assertThat(String.valueOf(Plays.play(1, late).violation()))
                .contains("Call diskModel() before you add the first one");
    }

    @SimTest(seeds = 6)
    void an_unsynced_replacement_survives_on_ext4_and_is_empty_on_xfs(Sim sim) {
        Machine machine = sim.client("host", () -> {
            Path next = Files.writeString(Path.of("/data/settings.tmp"), "new");
            Files.move(next, Path.of("/data/settings"), StandardCopyOption.ATOMIC_MOVE);
            try (FileOutputStream other = new FileOutputStream("/data/other")) {
                other.write(1);
                other.getFD().sync();
            }
        });
        machine.write("/data/settings", "old");
        sim.run();
        machine.powerOff();

        assertThat(machine.read("/data/settings"))
                .isEqualTo(Simulator.of(sim).diskModel() == DiskModel.EXT4 ? "new" : "");
    }
}
