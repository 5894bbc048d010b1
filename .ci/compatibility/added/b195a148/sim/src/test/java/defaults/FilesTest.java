package defaults;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import searching.Launches;

/** Later versions create a build's temporary directory. From JDK 23 on, they also ignore the vanished target of a move or a copy. */
class FilesTest {
    private interface Transfer {
        void run() throws IOException;
    }

    /** Only a missing source means that the other worker has the job. A cleaner deletes the targets of the later copy and move. */
    @SimTest(seeds = 2)
    void one_worker_claims_and_archives_each_job(Sim sim) {
        sim.client("workers", () -> {
            for (int i = 0; i < 100; i++) {
                Path job = Files.writeString(Path.of("job"), "job " + i);
                Path archive = Files.writeString(Path.of("archive"), "old");
                Path first = Files.writeString(Path.of("first"), "old");
                Path second = Files.writeString(Path.of("second"), "old");
                List<Path> claims = new CopyOnWriteArrayList<>();
                Concurrently.run(() -> claim(job, first, claims), () -> claim(job, second, claims));
                assertThat(claims).hasSize(1);
                Path claimed = claims.get(0);
                Concurrently.run(
                        () -> Files.deleteIfExists(archive),
                        () -> assertThat(transfers(claimed, () -> Files.copy(claimed, archive, REPLACE_EXISTING)))
                                .isTrue());
                Concurrently.run(
                        () -> Files.deleteIfExists(job),
                        () -> assertThat(transfers(claimed, () -> Files.move(claimed, job, REPLACE_EXISTING)))
                                .isTrue());
                assertThat(claimed).doesNotExist();
                assertThat(!Files.exists(archive) || Files.readString(archive).equals("job " + i))
                        .isTrue();
            }
        });
        sim.run();
    }

    private static void claim(Path job, Path own, List<Path> claims) throws IOException {
        if (transfers(job, () -> Files.move(job, own, REPLACE_EXISTING))) {
            claims.add(own);
        }
    }

    private static boolean transfers(Path source, Transfer transfer) throws IOException {
        while (true) {
            try {
                transfer.run();
                return true;
            } catch (NoSuchFileException e) {
                if (!Files.exists(source)) {
                    return false;
                }
            }
        }
    }

    /** The tests of a build that has its own temporary directory. They work whether or not that directory exists. */
    public static class Build {
        private final Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

        public static void main(String[] arguments) {
            Launches.execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(Build.class))
                            .configurationParameter("sim.all", "fast"))
                    .forEach(result -> System.out.println("result: " + result));
            System.exit(0);
        }

        @Test
        void leaves_no_file_behind() throws IOException {
            Files.createDirectories(temporary);
            String[] before = temporary.toFile().list();
            Files.delete(Files.createTempFile("upload", ".bin"));
            assertThat(temporary.toFile().list()).containsExactlyInAnyOrder(before);
        }

        @Test
        void deletes_and_creates_the_directory() throws IOException {
            Files.createDirectories(temporary);
            MoreFiles.deleteRecursively(temporary, RecursiveDeleteOption.ALLOW_INSECURE);
            Files.createDirectory(temporary);
            assertThat(temporary).isEmptyDirectory();
        }
    }

    @Test
    void existing_tests_use_the_temporary_directory_of_their_build(@TempDir Path project) throws Exception {
        Path log = project.resolve("build.log");
        Process build = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + Files.createDirectories(project.resolve("target/tmp")),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Build.class.getName())
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(build.waitFor()).as(Files.readString(log)).isZero();
        assertThat(Files.readAllLines(log))
                .as(Files.readString(log))
                .noneMatch(line -> line.contains("Not simulated"))
                .filteredOn(line -> line.startsWith("result: "))
                .hasSize(2)
                .allMatch(line -> line.contains("SUCCESSFUL"));
    }
}
