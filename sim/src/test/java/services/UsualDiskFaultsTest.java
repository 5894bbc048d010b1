package services;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.RunSpec;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** The usual faults include the disk faults as soon as a server has written a file. */
class UsualDiskFaultsTest {
    private static final Runs RUNS = new Runs(UsualDiskFaultsTest.class);
    private static final List<String> WAYS = List.of("read", "mkdir", "write", "stream", "copy", "move", "map");

    /** Uses its disk in the given way once after it has become ready, and keeps no file open. */
    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            System.out.println("ready");
            Thread.sleep(100);
            try {
                use(arguments[0], Path.of("/seed"));
            } catch (IOException e) {
                System.out.println(e);
            }
            Thread.sleep(Long.MAX_VALUE);
        }

        private static void use(String way, Path seed) throws IOException {
            switch (way) {
                case "write" -> Files.writeString(Path.of("/new"), "entry");
                case "stream" -> new FileOutputStream("/new").close();
                case "copy" -> Files.copy(seed, Path.of("/new"));
                case "move" -> Files.move(seed, Path.of("/new"));
                case "map" -> {
                    try (FileChannel file = FileChannel.open(seed, READ, WRITE)) {
                        file.map(FileChannel.MapMode.READ_WRITE, 0, 1).put((byte) 1);
                    }
                }
                case "mkdir" -> Files.createDirectories(Path.of("/folder"));
                case "read" -> System.out.println(Files.readString(seed));
                default -> save(seed);
            }
        }

        private static void save(Path seed) {
            try {
                Files.writeString(seed, "entry");
            } catch (IOException e) {
                throw new AssertionError("the only write has failed", e);
            }
        }
    }

    private static void use(Sim sim, String way) {
        sim.server("server", Server.class, way).readyOnLog("ready").write("/seed", "seed");
        sim.run(Faults.usual().without(FaultKind.DISK_FULL).during(Duration.ofSeconds(2)));
    }

    static void picked(Sim sim) {
        use(sim, WAYS.get((int) sim.pick("way", 0, WAYS.size() - 1)));
    }

    private static Sim run(String way) {
        return RUNS.plan(
                "picked",
                RunSpec.ofSeed(1)
                        .withKnobs(Map.of("way", String.valueOf(WAYS.indexOf(way))))
                        .asPlan());
    }

    @ParameterizedTest
    @CsvSource({"read,false", "mkdir,false", "write,true", "stream,true", "copy,true", "move,true", "map,true"})
    void only_a_change_of_a_file_adds_the_disk_faults(String way, boolean isAdded) {
        Sim run = run(way);

        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(Simulator.of(run).faultCounts().keySet())
                .containsExactlyInAnyOrder(
                        (isAdded ? "CRASH POWER_LOSS CRASH_IN_CALL WRITE_FAILURE SYNC_FAILURE" : "CRASH").split(" "));
    }

    @Test
    void random_seeds_inject_the_added_kinds() {
        assertThat(Simulator.of(run("write")).faultCounts().get("POWER_LOSS")).isPositive();
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 20)
        void relies_on_its_only_write(Sim sim) {
            use(sim, "save");
        }
    }

    @Test
    void sweep_hits_the_first_write() {
        assertThat(new Launches(Samples.class).report("relies_on_its_only_write", "shrink=0"))
                .contains("the only write has failed", "sweep");
    }
}
