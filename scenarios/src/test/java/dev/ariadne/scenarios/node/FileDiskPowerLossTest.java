package dev.ariadne.scenarios.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.storage.Disk.DiskFile;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;

/** In a node, a later sync of a file usually commits the journal too, so few seeds would notice a missing sync of the directory. */
class FileDiskPowerLossTest {
    public static final class Renamer {
        private Renamer() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (FileDisk disk = FileDisk.open(Path.of("/data"));
                    DiskFile file = disk.create("old")) {
                file.sync();
                disk.rename("old", "new");
                disk.syncDirectory();
                System.out.println("renamed");
                Thread.sleep(60_000);
            }
        }
    }

    @SimTest(seeds = 4)
    void rename_survives_a_power_loss_after_a_sync_of_the_directory(Sim sim) {
        Machine server = sim.server("server", Renamer.class).readyOnLog("renamed");
        sim.run();
        server.powerOff();
        assertThat(server.list("/data")).contains("new").doesNotContain("old");
    }
}
