package programs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.machine.JavaProgram;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A jar's manifest has the same effects on a machine as under {@code java -jar}. */
class ExecutableJarTest {
    private static final String MANIFEST = """
            Manifest-Version: 1.0
            Main-Class: programs.ExecutableJarTest$Probe
            Multi-Release: true
            Implementation-Version: 4.2
            Add-Opens: java.base/java.time missing/module java.base/missing java.base
            Add-Exports: java.base/sun.security.x509
            """;

    private Path jar;

    /** Prints the values that depend on the manifest. */
    public static final class Probe {
        public static void main(String[] arguments) throws Exception {
            System.out.println(System.getProperty("sun.java.command"));
            System.out.println(Probe.class.getPackage().getImplementationVersion());
            try (InputStream in = Probe.class.getResourceAsStream("/text")) {
                System.out.println(new String(in.readAllBytes(), ISO_8859_1));
            }
            new Versioned().run();
            URL own = Probe.class.getProtectionDomain().getCodeSource().getLocation();
            try (URLClassLoader child = new URLClassLoader(new URL[] {own}, null)) {
                Class<?> copy = child.loadClass(Versioned.class.getName());
                ((Runnable) copy.getConstructor().newInstance()).run();
            }
        }
    }

    /** The jar has two versions of this class, which differ in one word. */
    public static final class Versioned implements Runnable {
        @Override
        public void run() {
            Module base = Object.class.getModule();
            Module own = getClass().getModule();
            System.out.println(List.of(
                    "OLD",
                    base.isOpen("java.time", own),
                    base.isExported("sun.security.x509", own),
                    base.isOpen("sun.security.x509", own)));
        }
    }

    @BeforeEach
    void pack() throws IOException {
        Path folder = JarFolder.create();
        Map<String, String> entries = new TreeMap<>(Map.of(
                "META-INF/MANIFEST.MF", MANIFEST,
                "text", "base",
                "META-INF/versions/17/text", "current",
                "META-INF/versions/999/text", "future"));
        for (Class<?> type : List.of(Probe.class, Versioned.class)) {
            String name = type.getName().replace('.', '/') + ".class";
            try (InputStream in = getClass().getResourceAsStream("/" + name)) {
                String file = new String(in.readAllBytes(), ISO_8859_1);
                entries.put(name, file);
                entries.put("META-INF/versions/17/" + name, file.replace("OLD", "NEW"));
            }
        }
        jar = folder.toRealPath().resolve("probe.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(ISO_8859_1));
            }
        }
    }

    private List<String> expectedOfJar() {
        return List.of(jar + " x", "4.2", "current", "[NEW, true, true, false]", "[NEW, true, true, false]");
    }

    private static List<String> expectedOfClassPath() {
        String closed = "[NEW, false, false, false]";
        return List.of(Probe.class.getName() + " x", "4.2", "current", closed, closed);
    }

    @Test
    void manifest_applies_to_the_jar_and_grants_no_packages_to_other_programs() {
        for (int round = 0; round < 2; round++) {
            assertThat(onMachine(JavaProgram.jar(jar))).isEqualTo(expectedOfJar());
            assertThat(onMachine(JavaProgram.classPath(Probe.class.getName(), jar)))
                    .isEqualTo(expectedOfClassPath());
        }
    }

    @Test
    @Tag("live")
    void real_launcher_gives_the_same_results() throws Exception {
        assertThat(onRealJvm("-jar", jar.toString(), "x")).isEqualTo(expectedOfJar());
        assertThat(onRealJvm("-cp", jar.toString(), Probe.class.getName(), "x")).isEqualTo(expectedOfClassPath());
    }

    private static List<String> onMachine(JavaProgram program) {
        return ProgramRun.of(1, program, "x").output();
    }

    private static List<String> onRealJvm(String... arguments) {
        return RealJvm.run(RealJvm.java(arguments)).lines().toList();
    }
}
