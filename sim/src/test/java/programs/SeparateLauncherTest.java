package programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;

/** Checks which lines a trace names if the executable jar has only a manifest, as Quarkus's has. */
class SeparateLauncherTest {
    /** Loads the service, and also writes its log. */
    public static final class Launcher {
        public static void main(String[] arguments) throws Exception {
            ClassLoader loader =
                    new URLClassLoader(new URL[] {Path.of(arguments[0]).toUri().toURL()});
            ((Runnable) loader.loadClass(arguments[1]).getConstructor().newInstance()).run();
        }

        public static void log(String line) {
            System.out.println(line);
        }
    }

    public static final class Service implements Runnable {
        @Override
        public void run() {
            Launcher.log("serving");
        }
    }

    @Test
    void log_line_is_attributed_to_the_application_and_not_to_its_launcher() throws IOException {
        assertThat(classesOfLogLine("app/service.jar", "lib/launcher.jar")).containsOnly(Service.class.getName());
    }

    @Test
    void main_class_that_loads_a_plugin_remains_the_users_code() throws IOException {
        assertThat(classesOfLogLine("plugins/service.jar", "app/main.jar")).containsOnly(Launcher.class.getName());
    }

    private static List<String> classesOfLogLine(String serviceJar, String mainJar) throws IOException {
        Path folder = JarFolder.create().toRealPath();
        pack(folder.resolve(mainJar), Launcher.class);
        pack(folder.resolve(serviceJar), Service.class);
        String manifest =
                "Manifest-Version: 1.0\nMain-Class: " + Launcher.class.getName() + "\nClass-Path: " + mainJar + "\n";
        pack(folder.resolve("run.jar"), "META-INF/MANIFEST.MF", manifest.getBytes(UTF_8));
        JavaProgram program = JavaProgram.jar(folder.resolve("run.jar"))
                .withFiles(folder)
                .withArguments(folder.resolve(serviceJar).toString(), Service.class.getName());
        Chronicle chronicle = new Chronicle();

        Sim run = Plays.play(1, new Trace(chronicle), sim -> {
            Machine host = sim.server("host", program);
            sim.await(
                    "the service has run",
                    Duration.ofSeconds(10),
                    () -> host.log().contains("serving"));
        });

        assertThat(run.violation()).isNull();
        return chronicle.activities().stream()
                .filter(activity -> activity.kind() == Activity.Kind.LOG)
                .flatMap(activity -> activity.origin().frames().stream())
                .map(StackTraceElement::getClassName)
                .toList();
    }

    private static void pack(Path jar, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = type.getResourceAsStream("/" + name)) {
            pack(jar, name, in.readAllBytes());
        }
    }

    private static void pack(Path jar, String name, byte[] content) throws IOException {
        Files.createDirectories(jar.getParent());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(name));
            out.write(content);
        }
    }
}
