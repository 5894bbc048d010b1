package programs;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

class MappedFileTest {
    /** The stores are in the page cache, which outlives the process. */
    @SimTest(seeds = 1)
    void stores_to_a_mapping_survive_a_kill(Sim sim) {
        Machine machine = sim.server("one", MappedFileTest::put);
        machine.write("/data", "old");
        sim.runFor(Duration.ofSeconds(1));
        machine.kill();
        String left = machine.read("/data");
        sim.always("kept", left.equals("new"), () -> "'" + left + "' is left");
    }

    private static void put() throws IOException, InterruptedException {
        try (FileChannel channel =
                FileChannel.open(Path.of("/data"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.map(MapMode.READ_WRITE, 0, 3).put(new byte[] {'n', 'e', 'w'});
            Thread.sleep(60_000);
        }
    }
}
