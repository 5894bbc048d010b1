package searching;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.condition.EnabledIf;

/** Ordinary programs whose failures need rare steps. */
@EnabledIf(Launches.IS_LAUNCHED)
class MachineSamples {
    /** Replaces a file twice. With the argument "delete", it deletes the old file just before it renames the new one. */
    public static final class Replacer {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            if (!Files.exists(Path.of("started"))) {
                replace("started", false);
                replace("state", false);
                Thread.sleep(1_500);
                replace("state", arguments[0].equals("delete"));
            }
            Thread.sleep(Long.MAX_VALUE);
        }

        private static void replace(String name, boolean deletes) throws IOException {
            try (FileOutputStream out = new FileOutputStream("new")) {
                out.write("complete".getBytes(StandardCharsets.UTF_8));
                out.getFD().sync();
            }
            if (deletes) {
                Files.delete(Path.of(name));
            }
            Files.move(Path.of("new"), Path.of(name), StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel folder = FileChannel.open(Path.of("."))) {
                folder.force(true);
            }
        }
    }

    /** Appends to a log, and now and then replaces a file that it needs at its start. It deletes the old file before it renames the new one. */
    public static final class Rotator {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            if (!Files.exists(Path.of("log"))) {
                Replacer.replace("state", false);
            }
            System.out.println(Files.readString(Path.of("state")));
            try (FileOutputStream log = new FileOutputStream("log", true)) {
                for (int entry = 1; ; entry++) {
                    log.write(entry);
                    Thread.sleep(50);
                    if (entry % 10 == 0) {
                        Replacer.replace("state", true);
                    }
                }
            }
        }
    }

    /** Replaces a snapshot every second. The first replacement has no snapshot to lose. */
    public static final class Checkpointer {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            if (Files.exists(Path.of("has-snapshot"))) {
                System.out.println(Files.size(Path.of("snapshot")));
            }
            while (true) {
                Thread.sleep(1_000);
                Files.move(
                        Files.writeString(Path.of("new"), ""),
                        Path.of("snapshot"),
                        StandardCopyOption.REPLACE_EXISTING);
                Files.writeString(Path.of("has-snapshot"), "");
            }
        }
    }

    @SimTest(seeds = 30)
    void checkpoints_without_an_atomic_move(Sim sim) {
        sim.server("server", Checkpointer.class);
        sim.run(Faults.of(KILL).during(Duration.ofSeconds(4)));
    }

    @SimTest(seeds = 1, crashAtEveryDiskCall = true)
    void deletes_before_renaming(Sim sim) {
        replace(sim, "delete");
    }

    @SimTest(seeds = 1, crashAtEveryDiskCall = true)
    void renames_atomically(Sim sim) {
        replace(sim, "keep");
    }

    @SimTest(seeds = 1, crashAtEveryDiskCall = true)
    void allows_no_faults(Sim sim) {
        sim.server("server", Replacer.class, "keep");
        sim.runFor(Duration.ofSeconds(3));
    }

    private static void replace(Sim sim, String how) {
        Machine server = sim.server("server", Replacer.class, how);
        sim.run(Faults.of(CRASH).during(Duration.ofSeconds(2)));
        assertThat(server.list(".")).contains("state");
        assertThat(server.read("state")).isEqualTo("complete");
    }

    @SimTest(seeds = 30)
    void rotates_a_file(Sim sim) {
        sim.server("server", Rotator.class);
        sim.run(Faults.of(CRASH)
                .during(Duration.ofSeconds(3))
                .lasting(Duration.ofMillis(100))
                .every(Duration.ofSeconds(1)));
    }

    @SimTest(seeds = 1)
    void counts_its_runs(Sim sim) {
        System.setProperty("searching.runs", System.getProperty("searching.runs") + "x");
        sim.client("client", () -> Thread.sleep(1));
        sim.run();
    }
}
