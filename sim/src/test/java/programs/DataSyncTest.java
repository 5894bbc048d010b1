package programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** On ext4, fsync commits the journal with all earlier changes of directories, whereas fdatasync of overwritten data does not. */
class DataSyncTest {
    @SimTest(seeds = 1)
    void only_a_full_sync_saves_an_earlier_creation(Sim sim) {
        sim.diskModel(DiskModel.EXT4);
        assertThat(savesMarker(sim, "fsync", () -> overwriteAndForce(true))).isTrue();
        assertThat(savesMarker(sim, "fdatasync", () -> overwriteAndForce(false)))
                .isFalse();
        assertThat(savesMarker(sim, "rws", () -> overwrite("rws"))).isTrue();
        assertThat(savesMarker(sim, "rwd", () -> overwrite("rwd"))).isFalse();
    }

    private static boolean savesMarker(Sim sim, String name, Task overwrite) {
        Machine machine = sim.server(name, () -> {
            Files.createFile(Path.of("marker"));
            Thread.sleep(20); // so that the overwrite changes the file's timestamp
            overwrite.run();
        });
        machine.write("data", "old");
        sim.runFor(Duration.ofMillis(100));
        machine.powerOff();
        assertThat(machine.read("data")).isEqualTo("new");
        return machine.list("/").contains("marker");
    }

    private static void overwriteAndForce(boolean withMetadata) throws Exception {
        try (FileChannel channel = FileChannel.open(Path.of("data"), StandardOpenOption.WRITE)) {
            channel.write(UTF_8.encode("new"));
            channel.force(withMetadata);
        }
    }

    private static void overwrite(String mode) throws Exception {
        try (RandomAccessFile file = new RandomAccessFile("data", mode)) {
            file.write("new".getBytes(UTF_8));
        }
    }
}
