package dev.ariadne.scenarios.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickCompilerTest {
    @Test
    void classes_in_the_jars_are_excluded_from_the_c2_compiler(@TempDir Path directory)
            throws IOException, JMException {
        Path jar = directory.resolve("some.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("META-INF/versions/9/module-info.class", "no/such/Program.class", "a/b/c.txt")) {
                out.putNextEntry(new ZipEntry(name));
            }
        }

        QuickCompiler.isEnoughFor(List.of(jar));

        Object directives = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "compilerDirectivesPrint",
                        new Object[0],
                        new String[0]);
        assertThat((String) directives)
                .doesNotContain("META-INF", "a/b")
                .containsPattern("(?s)no/such/\\*\\.\\*.*c2 directives:.*Exclude:true.*matching: \\*\\.\\*");
    }
}
