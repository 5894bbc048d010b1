package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** Replays one seed in several jobs, and counts the runs of each job. */
@Tag("live")
@Tag("rotated")
class SavedEffectsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String FOLDER = "saved-effects.folder";
    private static final String COMPUTED = String.join(".", FOLDER, "computed");
    private static final String BEGINS = "A run begins.";

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final PrintStream original = System.out;

    @TempDir
    Path folder;

    public static final class Shop {
        public static void main(String[] arguments) throws Exception {
            System.out.println(Files.readString(Path.of(arguments[0], "shop.conf")));
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final List<Map<String, String>> charges = new CopyOnWriteArrayList<>();

        @SimTest
        void charge(Sim sim) throws IOException {
            run(sim, JavaProgram.of(Shop.class));
        }

        @SimTest
        void thin_jar(Sim sim) throws IOException {
            run(sim, JavaProgram.jar(Path.of(System.getProperty(FOLDER), "shop.jar")));
        }

        private void run(Sim sim, JavaProgram program) throws IOException {
            System.out.println(BEGINS);
            Path files = Path.of(System.getProperty(FOLDER));
            Path settings = files.resolve("settings");
            String amount = Files.readString(files.resolve("amount.txt"));
            Machine shop = sim.server("shop", program.withFiles(settings), settings.toString());
            sim.workload("user", id -> charges.add(Map.of("customer", id, "amount", amount)))
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", charges)));
            sim.run(Faults.of(FaultKind.KILL).on(shop).during(Duration.ofSeconds(2)));
        }
    }

    /** The result of a passing replay. */
    private record Job(int runs, String verdict) {}

    @BeforeEach
    void prepare() throws IOException {
        Files.writeString(folder.resolve("amount.txt"), "20");
        Files.writeString(Files.createDirectory(folder.resolve("settings")).resolve("shop.conf"), "retries = 1");
        System.setProperty(FOLDER, folder.toString());
        System.setOut(new PrintStream(console, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(original);
        System.clearProperty(FOLDER);
        System.clearProperty(COMPUTED);
    }

    private Job job() {
        return job("charge");
    }

    private Job job(String method) {
        console.reset();
        assertThat(SAMPLES.failures(method, "seed=3")).isEmpty();
        String text = console.toString(StandardCharsets.UTF_8);
        return new Job((int) text.lines().filter(BEGINS::equals).count(), find("(seed 3 passed .*)", text));
    }

    @Test
    void unchanged_test_does_not_learn_again_but_any_edit_does() throws IOException {
        Job learning = job();
        Job saved = new Job(learning.runs() - 1, learning.verdict());
        assertThat(job()).isEqualTo(saved);

        Files.writeString(folder.resolve("amount.txt"), "30");
        assertThat(job())
                .as("after an edit of a file that the test method reads")
                .isEqualTo(learning);

        Files.writeString(folder.resolve("settings/shop.conf"), "retries = 2");
        assertThat(job()).as("after an edit of a file that the program reads").isEqualTo(learning);

        System.setProperty(COMPUTED, "true");
        assertThat(job()).as("with a property that no class names").isEqualTo(learning);
        assertThat(job()).isEqualTo(saved);
    }

    @Test
    void edit_of_a_library_that_a_manifest_names_learns_again() throws IOException {
        Path library = Files.createDirectory(folder.resolve("lib")).resolve("shop.jar");
        writeJar(folder.resolve("shop.jar"), Map.of("Main-Class", Shop.class.getName(), "Class-Path", "lib/shop.jar"));
        writeJar(library, Map.of("Version", "1"), Shop.class);
        Job learning = job("thin_jar");
        assertThat(job("thin_jar").runs()).isEqualTo(learning.runs() - 1);

        writeJar(library, Map.of("Version", "2"), Shop.class);
        assertThat(job("thin_jar").runs()).isEqualTo(learning.runs());
    }

    /** Replaces the file instead of overwriting it, because a class loader may still have it open. */
    private static void writeJar(Path file, Map<String, String> attributes, Class<?>... classes) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        attributes.forEach(manifest.getMainAttributes()::putValue);
        Files.deleteIfExists(file);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (Class<?> type : classes) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream classFile = type.getResourceAsStream("/" + name)) {
                    classFile.transferTo(jar);
                }
            }
        }
    }

    @Test
    void corrupt_file_is_replaced() throws IOException {
        Job learning = job();
        try (Stream<Path> files =
                Files.list(Path.of("target", "sim", ReplayLine.nameOf(Samples.class) + ".charge", "effects"))) {
            Path file = files.findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length - 100] ^= 1;
            Files.write(file, bytes);
        }

        assertThat(job()).isEqualTo(learning);
        assertThat(job().runs()).isEqualTo(learning.runs() - 1);
    }
}
