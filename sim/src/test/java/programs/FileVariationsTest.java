package programs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case makes an assumption about files that is wrong on Linux. */
class FileVariationsTest {
    /** Writes to the file "holds" whether the assumption that the argument names has held. */
    public static final class Assumptions {
        private final Path folder = Files.createDirectory(Path.of("data"));
        private final Path file = Files.writeString(folder.resolve("a"), "text");
        private final Path other = folder.resolve("b");

        private Assumptions() throws IOException {}

        public static void main(String[] args) throws Exception {
            Thread.sleep(10);
            Files.writeString(Path.of("holds"), String.valueOf(new Assumptions().holds(args[0])));
        }

        private boolean holds(String name) throws Exception {
            return switch (name) {
                case "listing-order" -> isSorted();
                case "growing-listing" -> listsOnlyOldFiles();
                case "inode-reuse" -> replacementHasNewNumber();
                case "file-time-lag" ->
                    System.currentTimeMillis()
                            <= Files.createFile(other).toFile().lastModified();
                case "late-watch-events" -> reportsAtOnce();
                case "file-switches" -> neverSees(10, this::isOtherEmpty, () -> Files.writeString(other, "text"));
                case "copy" ->
                    neverSees(
                            0, this::isOtherEmpty, () -> Files.deleteIfExists(other) ? other : Files.copy(file, other));
                case "move" ->
                    neverSees(
                            0,
                            () -> !Files.exists(file),
                            () -> Files.move(Files.createFile(other), file, REPLACE_EXISTING));
                default -> truncationKeepsTime();
            };
        }

        private boolean isSorted() throws IOException {
            for (int i = 0; i < 8; i++) {
                Files.createFile(folder.resolve("file-" + i));
            }
            List<File> listed = List.of(folder.toFile().listFiles());
            try (Stream<Path> walk = Files.walk(folder)) {
                require(walk.skip(1).map(Path::toFile).toList().equals(listed));
            }
            return listed.stream().sorted().toList().equals(listed);
        }

        private boolean listsOnlyOldFiles() throws IOException {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
                for (Path entry : entries) {
                    Files.move(entry, Path.of(entry + ".done"));
                }
            }
            return Files.exists(folder.resolve("a.done"));
        }

        private boolean replacementHasNewNumber() throws IOException {
            try (InputStream open = Files.newInputStream(file)) {
                require(changesNumber() && open.read() == 't');
            }
            Files.createLink(other, file);
            require(changesNumber());
            return changesNumber();
        }

        private boolean changesNumber() throws IOException {
            Object key = Files.getAttribute(file, "fileKey");
            Files.delete(file);
            return !Files.getAttribute(Files.createFile(file), "fileKey").equals(key);
        }

        private boolean reportsAtOnce() throws Exception {
            try (WatchService watcher = folder.getFileSystem().newWatchService()) {
                folder.register(watcher, ENTRY_CREATE);
                Files.createFile(other);
                boolean isReported = watcher.poll() != null;
                require(isReported || watcher.take().pollEvents().size() == 1);
                return isReported;
            }
        }

        private boolean truncationKeepsTime() throws IOException {
            require(Files.createFile(other).toFile().setLastModified(1));
            Files.newOutputStream(other).close();
            return other.toFile().lastModified() == 1;
        }

        private boolean isOtherEmpty() {
            try {
                return Files.size(other) == 0;
            } catch (IOException missing) {
                return false;
            }
        }

        private static boolean neverSees(long pauseMillis, Callable<Boolean> state, Callable<?> change)
                throws Exception {
            FutureTask<Boolean> poller = new FutureTask<>(() -> {
                boolean hasSeen = false;
                for (int i = 0; i < 100; i++) {
                    hasSeen |= state.call();
                    Thread.sleep(pauseMillis);
                }
                return !hasSeen;
            });
            new Thread(poller).start();
            for (int i = 0; i < 5; i++) {
                Thread.sleep(pauseMillis * 13 / 10);
                change.call();
            }
            return poller.get();
        }

        private static void require(boolean guarantee) {
            if (!guarantee) {
                throw new AssertionError("Linux guarantees this result");
            }
        }
    }

    /** Checks a run, and the replay of its plan. */
    private static void expect(boolean holds, String name, long seed, Map<String, String> knobs) {
        Simulation simulation = sim -> {
            var app = Played.once(sim, "app", Assumptions.class, name);
            sim.runFor(Duration.ofSeconds(2));
            assertThat(app.read("holds")).as("with %s", knobs).isEqualTo(String.valueOf(holds));
        };
        Sim run = Simulator.play(simulation, RunSpec.ofSeed(seed).withKnobs(knobs), Budget.USUAL, new Trace());
        assertThat(run.violation()).isNull();
        assertThat(Plays.hash(Plays.replay(Simulator.of(run).plan(), simulation)))
                .isEqualTo(Plays.hash(run));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listing-order",
                "growing-listing",
                "inode-reuse",
                "file-time-lag",
                "late-watch-events",
                "file-switches"
            })
    void only_the_variation_breaks_the_assumption(String name) {
        expect(true, name, 3, Map.of());
        expect(false, name, 3, Map.of(Knob.VARIATION.named(name), "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"move", "copy", "truncate"})
    void operation_has_its_real_system_calls(String name) {

        expect(false, name, 1, Map.of());
    }

    /** Copies a file after two seconds. */
    public static final class LateCopy {
        public static void main(String[] args) throws Exception {
            Path source = Files.write(Path.of("source"), new byte[20_000]);
            Thread.sleep(2_000);
            try {
                Files.copy(source, Path.of("copy"));
            } catch (IOException e) {
                System.out.println(e + "; the target exists: " + Files.exists(Path.of("copy")));
            }
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @Test
    void failed_copy_removes_its_target() throws Exception {
        String plan =
                "ariadne-plan 1\nscenario sim\nseed 1\nfault 1500000000 fill-disk node=1 room=8192 for=2000000000\nend\n";
        Sim run = Plays.replay(PlanText.read(plan), sim -> {
            Machine machine = sim.server("box", LateCopy.class);
            sim.run(Faults.of(FaultKind.DISK_FULL).during(Duration.ofSeconds(4)));
            assertThat(machine.log()).contains("No space left", "the target exists: false");
        });
        assertThat(run.violation()).isNull();
    }
}
