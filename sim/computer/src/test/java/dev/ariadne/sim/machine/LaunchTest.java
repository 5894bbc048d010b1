package dev.ariadne.sim.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaunchTest {
    private static final String MANIFEST = "Main-Class: Migrate\nClass-Path: library.jar\n";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private long buildMillis = 1_700_000_000_000L;

    @BeforeEach
    void build() throws IOException {
        writeJar("main.jar", "META-INF/MANIFEST.MF", MANIFEST);
        writeJar("library.jar", "V1.sql", "one");
        Files.writeString(Files.createDirectories(folder.resolve("scripts")).resolve("V2.sql"), "one");
    }

    private void writeJar(String name, String entryName, String text) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            ZipEntry entry = new ZipEntry(entryName);
            entry.setTime(buildMillis);
            jar.putNextEntry(entry);
            jar.write(text.getBytes(UTF_8));
        }
    }

    private JavaProgram jar() {
        return JavaProgram.jar(folder.resolve("main.jar"));
    }

    private JavaProgram withScripts() {
        return jar().withFiles(folder.resolve("scripts"));
    }

    private static Object key(JavaProgram program, String... arguments) {
        return new Launch(program, List.of(arguments)).key().orElseThrow();
    }

    @Test
    void each_argument_and_setting_changes_the_key() {
        assertThat(List.of(
                        key(jar()),
                        key(jar(), "a b"),
                        key(jar(), "a", "b"),
                        key(jar().withArguments("b"), "a b"),
                        key(jar().withProperty("a", "b")),
                        key(jar().withProperty("a", "c")),
                        key(jar().withProperty("c", "b")),
                        key(jar().withEnvironment("a", "b")),
                        key(jar().withEnvironment("a", "c")),
                        key(withScripts()),
                        key(JavaProgram.classPath("Migrate", folder.resolve("main.jar"))),
                        key(JavaProgram.classPath("Other", folder.resolve("main.jar")))))
                .doesNotHaveDuplicates();
    }

    @Test
    void each_edit_of_a_jar_or_a_declared_file_changes_the_key() throws IOException {
        List<Object> keys = new ArrayList<>(List.of(key(withScripts())));
        writeJar("main.jar", "META-INF/MANIFEST.MF", MANIFEST + "Implementation-Version: 2\n");
        keys.add(key(withScripts()));
        writeJar("library.jar", "V1.sql", "two");
        keys.add(key(withScripts()));
        Path script = Files.writeString(folder.resolve("scripts/V2.sql"), "two");
        keys.add(key(withScripts()));
        Files.move(script, script.resolveSibling("V3.sql"));
        keys.add(key(withScripts()));

        assertThat(keys).doesNotHaveDuplicates();
    }

    @Test
    void edit_in_a_folder_on_the_class_path_changes_the_key() throws IOException {
        JavaProgram program = JavaProgram.classPath("Migrate", folder.resolve("scripts"));
        Object before = key(program);
        Files.writeString(folder.resolve("scripts/V2.sql"), "two");

        assertThat(key(program)).isNotEqualTo(before);
    }

    @Test
    void later_build_of_the_same_code_has_the_same_key() throws IOException {
        Object before = key(withScripts());
        buildMillis += 60_000;
        build();
        Files.writeString(folder.resolve("report.txt"), "a file next to the jar");

        assertThat(key(withScripts())).isEqualTo(before);
    }

    @Test
    void program_of_a_custom_loader_has_no_key() throws IOException {
        URL[] urls = {folder.resolve("main.jar").toUri().toURL()};
        try (URLClassLoader plain = new URLClassLoader(urls);
                URLClassLoader custom = new URLClassLoader(urls) {}) {
            assertThat(new Launch(JavaProgram.of("Migrate", plain), List.of()).key())
                    .isPresent();
            assertThat(new Launch(JavaProgram.of("Migrate", custom), List.of()).key())
                    .isEmpty();
        }
    }

    @Test
    void launches_are_equal_only_if_their_declared_files_are() throws IOException {
        Launch before = new Launch(withScripts(), List.of());
        assertThat(new Launch(withScripts(), List.of())).isEqualTo(before);
        assertThat(new Launch(jar(), List.of())).isNotEqualTo(before);

        Files.writeString(folder.resolve("scripts/V2.sql"), "three");
        assertThat(new Launch(withScripts(), List.of())).isNotEqualTo(before);
    }
}
