package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.postgres.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no process or folder of the fallback mode outlives a run or a JVM, and tests the error message for a missing program. */
@NeedsPostgres
@Timeout(300)
@Tag("nightly")
class CleanupTest {
    @TempDir
    Path folder;

    /** Starts a server, and keeps a backend busy until the JVM is killed. */
    static final class Victim {
        public static void main(String[] arguments) {
            Sim run = Runs.play(1, sim -> {
                Postgres db = Postgres.on(sim, "db");
                System.out.println("running " + db.queryLong("select 1"));
                db.execute("do 'begin loop end loop; end'");
            });
            System.out.println(run.violation().detail());
        }
    }

    private ProcessBuilder victim(String... options) {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add("-Dsim.postgres=" + System.getProperty("sim.postgres", ""));
        command.add("-D" + InFallback.PROPERTY + "=true");
        command.addAll(List.of(options));
        command.add(Victim.class.getName());
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    @Test
    void no_process_or_file_survives_a_killed_jvm() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        Process jvm = victim("-Dsim.servers.folder=" + folder).start();
        List<ProcessHandle> processes;
        try {
            assertThat(jvm.inputReader().readLine()).isEqualTo("running 1");
            processes = jvm.descendants().toList();
            assertThat(processes).filteredOn(CleanupTest::isPostgres).hasSizeGreaterThanOrEqualTo(5);
            assertThat(folder).isNotEmptyDirectory();
        } finally {
            jvm.destroyForcibly().waitFor();
        }
        while (processes.stream().anyMatch(process -> !stat(process).matches("|.*\\) Z .*"))) {
            Thread.sleep(20);
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @InFallback
    void no_process_or_file_survives_a_failed_run() {
        List<Path> data = new ArrayList<>();
        Runs.play(1, sim -> {
            data.add(Path.of(
                    Postgres.on(sim, "db").queryColumn("show data_directory").get(0)));
            throw Simulator.of(sim).fail("on purpose");
        });
        assertThat(data.get(0).getParent()).doesNotExist();
        assertThat(ProcessHandle.current().descendants().toList()).noneMatch(CleanupTest::isPostgres);
    }

    @Test
    void one_sentence_says_what_to_install() throws Exception {
        assertThat(output(victim("-Dsim.postgres=" + folder)))
                .containsExactly("-Dsim.postgres=" + folder
                        + " must name the folder that contains the programs postgres and initdb.");
        ProcessBuilder withoutCompiler = victim("-Dsim.servers.cache=" + folder);
        Path path = Files.createDirectory(folder.resolve("bin"));
        Stream.of(System.getenv("PATH").split(":", -1))
                .map(entry -> Path.of(entry, "pg_config"))
                .filter(Files::isExecutable)
                .limit(1)
                .forEach(program -> link(path.resolve("pg_config"), program));
        withoutCompiler.environment().put("PATH", path.toString());
        assertThat(output(withoutCompiler)).singleElement().asString().contains("so install a C compiler");
    }

    private static void link(Path link, Path target) {
        try {
            Files.createSymbolicLink(link, target);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> output(ProcessBuilder program) throws IOException {
        return program.start().inputReader().lines().toList();
    }

    private static boolean isPostgres(ProcessHandle process) {
        return stat(process).contains("(postgres)");
    }

    /** Returns the process's line in /proc, or nothing if the process is gone. */
    private static String stat(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
