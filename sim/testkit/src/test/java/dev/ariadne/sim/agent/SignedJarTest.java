package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import programs.Signer;

/** Reading from a signed jar loads the JDK's security classes. They must be rewritten even if the rewriter of a program is the first reader. */
@Tag("live")
@Tag("rotated")
class SignedJarTest {
    private static final String STORE = "-keystore keys.p12 -storepass password ";

    @TempDir
    Path folder;

    @Test
    void first_run_of_a_program_with_a_signed_library_equals_its_repetition() throws Exception {
        pack(Signer.class, "signer.jar");
        pack(Signer.Library.class, "library.jar");
        runTool("keytool", STORE + "-genkeypair -alias test -keyalg RSA -dname CN=test");
        runTool("jarsigner", STORE + "library.jar test");

        List<String> results = RealJvm.run(SignedJarTest.class, "-Djars=" + folder)
                .lines()
                .filter(line -> line.startsWith("random "))
                .toList();

        assertThat(results).hasSize(2).containsOnly(results.get(0));
    }

    public static void main(String[] arguments) {
        Path jars = Path.of(System.getProperty("jars"));
        JavaProgram program =
                JavaProgram.classPath(Signer.class.getName(), jars.resolve("signer.jar"), jars.resolve("library.jar"));
        for (int run = 0; run < 2; run++) {
            Plays.play(1, sim -> {
                Machine signer = sim.server("signer", program).readyOnLog("random");
                sim.awaitReady();
                System.out.println(signer.log());
            });
        }
    }

    private void pack(Class<?> type, String jar) throws IOException {
        String file = type.getName().replace('.', '/') + ".class";
        try (InputStream in = getClass().getResourceAsStream("/" + file);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(folder.resolve(jar)))) {
            out.putNextEntry(new ZipEntry(file));
            in.transferTo(out);
        }
    }

    private void runTool(String tool, String arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", tool).toString());
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
