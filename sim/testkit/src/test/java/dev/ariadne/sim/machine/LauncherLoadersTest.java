package dev.ariadne.sim.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import programs.JarFolder;

/** Processes reuse the classes of a loader that their program creates, and the program cannot observe the reuse. */
public class LauncherLoadersTest {
    private static final List<Class<?>> APPLICATIONS = new ArrayList<>();
    private static final List<Integer> LOADER_HASHES = new ArrayList<>();

    private final Path folder = JarFolder.create();

    /** Called by the launcher, which shares this class with the test. */
    public static void report(Class<?> application, int loaderHash) {
        APPLICATIONS.add(application);
        LOADER_HASHES.add(loaderHash);
    }

    @BeforeEach
    void buildJars() throws IOException {
        APPLICATIONS.clear();
        LOADER_HASHES.clear();
        Map<String, byte[]> entries = classes("Launcher", "Launcher$1", "Launcher$Common");
        // A program that packages a class of the simulator gets the test's copy.
        entries.put(getClass().getName().replace('.', '/') + ".class", new byte[0]);
        write("launcher.jar", "Main-Class: programs.launched.Launcher", entries);
        buildApplication("1.0");
    }

    private void buildApplication(String version) throws IOException {
        Map<String, byte[]> entries =
                classes("Application", "Application$Service", "Application$Provider", "Launcher$Common");
        entries.put("greeting", "hello".getBytes(UTF_8));
        entries.put("generated.bin", generatedClass());
        entries.put(
                "META-INF/services/programs.launched.Application$Service",
                "programs.launched.Application$Provider".getBytes(UTF_8));
        Files.createDirectories(folder.resolve("lib"));
        write("lib/application.jar", "Implementation-Version: " + version, entries);
    }

    private static byte[] generatedClass() {
        ClassWriter writer = new ClassWriter(0);
        String name = "programs/launched/Application$$Generated";
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        writer.visitField(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "calls", "I", null, null);
        return writer.toByteArray();
    }

    private static Map<String, byte[]> classes(String... names) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        for (String name : names) {
            String file = "programs/launched/" + name + ".class";
            try (InputStream in = LauncherLoadersTest.class.getResourceAsStream("/" + file)) {
                entries.put(file, in.readAllBytes());
            }
        }
        return entries;
    }

    private void write(String jar, String attribute, Map<String, byte[]> entries) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(folder.resolve(jar)))) {
            out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
            out.write(("Manifest-Version: 1.0\n" + attribute + "\n").getBytes(UTF_8));
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
    }

    /** Runs the launcher in two successive processes. */
    private ProgramRun twice(String... arguments) {
        ProgramRun run = ProgramRun.twice(JavaProgram.jar(folder.resolve("launcher.jar")), arguments);
        assertThat(run.failure()).isEmpty();
        assertThat(run.warnings()).isEmpty();
        return run;
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "subclass"})
    void each_process_has_the_output_of_a_real_jvm(String kind) throws Exception {
        String expected = RealJvm.run(
                RealJvm.java("-ea", "-jar", folder.resolve("launcher.jar").toString(), kind));

        assertThat(twice(kind).output()).isEqualTo(expected.repeat(2).lines().toList());
    }

    @ParameterizedTest
    @CsvSource({"plain, true", "factory, true", "subclass, false", "copied, false"})
    void only_a_known_loader_of_read_only_files_is_reused_and_warm_runs_keep_their_hash(String kind, boolean isReused) {
        ProgramRun cold = twice(kind, getClass().getName());
        ProgramRun warm = twice(kind, getClass().getName());

        assertThat(APPLICATIONS).hasSize(4);
        assertThat(APPLICATIONS.stream().distinct()).hasSize(isReused ? 1 : 4);
        assertThat(LOADER_HASHES.subList(2, 4)).isEqualTo(LOADER_HASHES.subList(0, 2));
        assertThat(warm.hash()).isEqualTo(cold.hash());
    }

    @Test
    void rebuilt_jar_is_loaded_again() throws IOException {
        twice("plain");
        buildApplication("2.0.1");

        assertThat(twice("plain").output()).contains("version 2.0.1").doesNotContain("version 1.0");
    }
}
