package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutdatedJarTest {
    @ParameterizedTest
    @CsvSource({
        "shop.jar, Shop.class, classes",
        "shop.jar, BOOT-INF/classes/Shop.class, classes",
        "libs/shop.jar, Shop.class, classes/java/main"
    })
    void jar_is_outdated_only_if_a_class_is_both_newer_and_different(
            String name, String entry, String classes, @TempDir Path build) throws IOException {
        Path jar = build.resolve(name);
        Files.createDirectories(jar.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(entry));
            out.write('1');
        }
        Files.setLastModifiedTime(jar, FileTime.fromMillis(20_000));
        assertThat(OutdatedJar.changedClass(jar)).as("outside a project").isEmpty();

        Path compiled = Files.createDirectories(build.resolve(classes)).resolve("Shop.class");
        Files.writeString(compiled, "1");
        assertThat(OutdatedJar.changedClass(jar)).as("only recompiled").isEmpty();

        Files.writeString(compiled, "2");
        assertThat(OutdatedJar.changedClass(jar).map(Path::normalize)).contains(compiled);

        Files.setLastModifiedTime(compiled, FileTime.fromMillis(10_000));
        assertThat(OutdatedJar.changedClass(jar))
                .as("rewritten during packaging")
                .isEmpty();
    }
}
