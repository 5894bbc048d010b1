package programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.loading.OwnHandlers;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Checks that a library does not count as the user's code merely because it is in the jar of the service. */
class ShadedJarTest {
    private static final String JAR_PROPERTY = "shaded.jar";
    private static final Path JAR = JarFolder.create().resolve("target/service.jar");

    public static final class Service {
        public static void main(String[] arguments) throws Exception {
            try {
                var unused = MoreFiles.asByteSource(Path.of("notes")).read();
            } catch (IOException e) {
                MoreFiles.asByteSink(Path.of("notes")).write(new byte[1]);
            }
            System.out.println("ready");
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @BeforeAll
    static void packageWithGuava() throws Exception {
        Path classes = Files.createDirectories(JAR.resolveSibling("classes"));
        Files.copy(
                Path.of(MoreFiles.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()),
                JAR);
        try (FileSystem jar = FileSystems.newFileSystem(JAR)) {
            for (Path root : List.of(classes, jar.getPath("/"))) {
                Path folder = Files.createDirectory(root.resolve("programs"));
                Files.write(folder.resolve("ShadedJarTest$Service.class"), ClassCases.file(Service.class.getName()));
            }
            Files.writeString(jar.getPath("META-INF/MANIFEST.MF"), "Main-Class: " + Service.class.getName() + "\n");
        }
    }

    @Test
    void writes_and_exceptions_have_the_lines_of_the_service() {
        Chronicle chronicle = new Chronicle();
        Plays.play(1, new Trace(chronicle), sim -> {
            sim.server("service", JavaProgram.jar(JAR)).readyOnLog("ready");
            sim.awaitReady();
        });

        for (Kind kind : List.of(Kind.WRITE, Kind.EXCEPTION)) {
            assertThat(chronicle.activities())
                    .filteredOn(activity -> activity.kind() == kind)
                    .extracting(activity -> activity.origin().frames().get(0).getFileName())
                    .containsOnly("ShadedJarTest.java");
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 8)
        void service(Sim sim) {
            sim.server("service", JavaProgram.jar(System.getProperty(JAR_PROPERTY)))
                    .readyOnLog("ready");
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(2)));
        }
    }

    @Test
    @Tag("live")
    void summary_omits_the_error_handlers_of_a_library_that_has_run() throws IOException {
        Launches samples = new Launches(Samples.class);
        System.setProperty(JAR_PROPERTY, JAR.toString());
        try {
            assertThat(samples.failures("service")).isEmpty();
        } finally {
            System.clearProperty(JAR_PROPERTY);
        }
        assertThat(samples.summary("service")).contains("Sweep:").doesNotContain("ByteSink.java", "MoreFiles.java");
    }

    @Test
    void coverage_lists_only_the_error_handlers_of_the_service() {
        assertThat(OwnHandlers.ofMainCode(List.of(JAR), List.of()))
                .extracting(clause -> clause.line().getFileName())
                .containsExactly("ShadedJarTest.java");
    }
}
