package dev.ariadne.sim.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildJvmTest {
    @Test
    void class_path_includes_the_entries_of_a_launchers_own_loader(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("my tests.jar");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, before)) {
            thread.setContextClassLoader(loader);
            List<String> command = ChildJvm.ofOrdinaryBuild("Main", List.of()).command();
            String path = command.get(command.size() - 2);

            assertThat(
                            path.startsWith("@")
                                    ? Files.readString(Path.of(path.substring(1)), Charset.defaultCharset())
                                    : path)
                    .contains(File.pathSeparator, "my tests.jar");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void ordinary_build_lacks_the_options_that_ariadne_has_added() {
        List<String> own = ManagementFactory.getRuntimeMXBean().getInputArguments();
        assumeFalse(own.isEmpty(), "this JVM has no options");
        String option = own.get(0);
        System.setProperty("sim.addedJvmOptions", "-XX:+Other " + option);
        try {
            assertThat(ChildJvm.ofOrdinaryBuild("Main", List.of()).command())
                    .doesNotContain(option)
                    .endsWith("Main");
        } finally {
            System.clearProperty("sim.addedJvmOptions");
        }
    }
}
