package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Programs that read the real files of an unpacked distribution. */
class DistributionTest {
    @TempDir
    Path folder;

    private Path home;

    /** Reads its configuration, and durably adds one file to an existing directory at each start. */
    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            Path home = Path.of(arguments[0]);
            Path settings = home.resolve("conf/settings");
            String name = Files.readString(settings);
            Path logs = home.resolve("logs");
            List<String> earlier = List.of(logs.toFile().list());
            Files.writeString(
                    logs.resolve("start" + earlier.size()), name, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            try (FileChannel directory = FileChannel.open(logs)) {
                directory.force(true);
            }
            File work = home.resolve("work/cache").toFile();
            boolean hasWork = work.mkdirs() || work.isDirectory();
            System.out.println("ready " + name + " " + earlier + " " + hasWork + " "
                    + settings.toFile().delete());
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @BeforeEach
    void unpack() throws IOException {
        home = folder.resolve("home");
        Files.writeString(Files.createDirectories(home.resolve("conf")).resolve("settings"), "blue");
        Files.createFile(Files.createDirectories(home.resolve("logs")).resolve("README"));
    }

    private Sim start(JavaProgram program, Path given) {
        return Plays.play(1, sim -> {
            sim.server("app", program, given.toString()).readyOnLog("ready");
            sim.awaitReady();
        });
    }

    @Test
    void program_reads_real_files_and_its_new_files_survive_a_power_loss_on_its_own_disk() {
        JavaProgram program = JavaProgram.of(Server.class).withFiles(home);
        for (long seed = 1; seed <= 5; seed++) {
            Sim run = Plays.pass(seed, sim -> {
                Machine app = sim.server("app", program, home.toString()).readyOnLog("ready");
                sim.awaitReady();
                app.powerOff();
                app.start();
                sim.awaitReady();
                assertThat(app.log().lines())
                        .containsExactly("ready blue [README] true false", "ready blue [README, start1] true false");
            });
            assertThat(run.warnings()).isEmpty();
        }
        assertThat(home.toFile().list()).containsExactlyInAnyOrder("conf", "logs");
        assertThat(home.resolve("logs").toFile().list()).containsExactly("README");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Creating a symbolic link needs a privilege.")
    void files_are_visible_through_the_given_link_and_at_their_real_path() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("current"), home);
        JavaProgram program = JavaProgram.of(Server.class).withFiles(link);
        assertThat(start(program, link).violation()).isNull();
        assertThat(start(program, home.toRealPath()).violation()).isNull();
    }

    @Test
    void warning_names_the_remedy_for_a_file_or_directory_that_only_the_real_computer_has() {
        JavaProgram program = JavaProgram.of(Server.class);
        String start = "app: " + MachinePaths.text(home.toString());
        String remedy = " exists on this computer, but not on the machine. Share it or its directory with JavaProgram";
        assertThat(start(program, home).warnings())
                .anyMatch(warning -> warning.startsWith(start + "/conf/settings" + remedy));
        assertThat(start(program.withFiles(home.resolve("conf")), home).warnings())
                .anyMatch(warning -> warning.startsWith(start + "/logs" + remedy));
        assertThat(start(program, folder.resolve("nowhere")).warnings()).noneMatch(warning -> warning.contains(remedy));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Creating a symbolic link needs a privilege.")
    void bad_path_is_rejected_with_its_cause() throws IOException {
        assertThat(rejection(folder.resolve("none"))).contains("none does not exist");
        assertThat(rejection(Path.of("/"))).contains("is the root directory");
        Files.createSymbolicLink(home.resolve("loop"), home);
        assertThat(rejection(home)).contains("Cannot list the files in " + home, "loop");
    }

    private String rejection(Path path) {
        return start(JavaProgram.of(Server.class).withFiles(path), home)
                .violation()
                .detail();
    }
}
