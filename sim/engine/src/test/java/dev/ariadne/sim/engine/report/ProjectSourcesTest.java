package dev.ariadne.sim.engine.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import dev.ariadne.sim.engine.cause.SourceFile;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test lays out modules around copies of one small class file. */
class ProjectSourcesTest {
    private static final String CLASS = "dev.ariadne.sim.engine.report.ProjectSourcesTest$Cart";
    private static final String CLASS_FILE = CLASS.replace('.', '/') + ".class";
    private static final String SOURCE = "dev/ariadne/sim/engine/report/Cart.java";
    private static final String CODE = "code(); // not UTF-8: \u00e9\n".repeat(100);
    private static final long COMPILED_MILLIS = 1_000_000_000_000L;

    @TempDir
    Path top;

    static final class Cart {}

    private Path write(String path, byte[] bytes, long millis) throws IOException {
        Path file = top.resolve(path);
        MoreFiles.createParentDirectories(file);
        return Files.setLastModifiedTime(Files.write(file, bytes), FileTime.fromMillis(millis));
    }

    private Path source(String path, String text) throws IOException {
        return write(path, text.getBytes(ISO_8859_1), COMPILED_MILLIS - 5_000);
    }

    private static byte[] classBytes() throws IOException {
        return Resources.toByteArray(Resources.getResource(Cart.class, "/" + CLASS_FILE));
    }

    private void compile(String folder) throws IOException {
        write(folder + "/" + CLASS_FILE, classBytes(), COMPILED_MILLIS);
    }

    private Optional<String> find(String classPath, String fileName) throws IOException {
        URL[] urls = {top.resolve(classPath).toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(urls, null)) {
            return new ProjectSources(new RunClasses(loader, List.of()), top)
                    .find(CLASS, fileName)
                    .map(SourceFile::path);
        }
    }

    private Optional<String> find(String classPath) throws IOException {
        return find(classPath, "Cart.java");
    }

    @Test
    void source_comes_from_the_module_of_the_class() throws IOException {
        for (String module : List.of("", "api/", "shop/")) {
            source(module + "src/main/java/" + SOURCE, CODE);
            compile(module + "target/classes");
        }

        assertThat(find("shop/target/classes")).contains("shop/src/main/java/" + SOURCE);
        Files.delete(top.resolve("shop/src/main/java/" + SOURCE));
        assertThat(find("shop/target/classes")).isEmpty();
    }

    @Test
    void class_folder_decides_between_the_main_code_and_the_tests() throws IOException {
        source("src/main/java/" + SOURCE, CODE);
        source("src/test/java/" + SOURCE, CODE);
        for (String folder : List.of("target/classes", "target/test-classes", "build/classes/java/test", "out")) {
            compile(folder);
        }

        assertThat(find("target/classes")).contains("src/main/java/" + SOURCE);
        assertThat(find("target/test-classes")).contains("src/test/java/" + SOURCE);
        assertThat(find("build/classes/java/test")).contains("src/test/java/" + SOURCE);
        assertThat(find("out")).isEmpty();
    }

    @Test
    void source_that_changed_after_the_compilation_is_omitted() throws IOException {
        compile("target/classes");
        Files.setLastModifiedTime(
                source("src/main/java/" + SOURCE, CODE), FileTime.fromMillis(COMPILED_MILLIS + 5_000));

        assertThat(find("target/classes")).isEmpty();
    }

    @Test
    void old_source_without_code_at_the_lines_of_the_class_is_omitted() throws IOException {
        compile("target/classes");

        for (String text : List.of("code();", "// a comment\n".repeat(100))) {
            source("src/main/java/" + SOURCE, text);
            assertThat(find("target/classes")).isEmpty();
        }
    }

    @Test
    void class_of_a_jar_has_a_source_only_if_a_module_has_compiled_the_same_bytes() throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(top.resolve("shop.jar")))) {
            jar.putNextEntry(new ZipEntry(CLASS_FILE));
            jar.write(classBytes());
        }
        source("shop/src/main/java/" + SOURCE, CODE);
        write("shop/target/classes/" + CLASS_FILE, new byte[] {1}, COMPILED_MILLIS);
        assertThat(find("shop.jar")).isEmpty();

        compile("shop/target/classes");
        assertThat(find("shop.jar")).contains("shop/src/main/java/" + SOURCE);
    }

    @Test
    void kotlin_file_may_omit_the_directories_of_its_package() throws IOException {
        compile("target/classes");
        source("src/main/kotlin/Cart.kt", "package dev.ariadne.sim.engine.report\n");
        source("src/main/kotlin/Bill.kt", "package org.library\n");

        assertThat(find("target/classes", "Cart.kt")).contains("src/main/kotlin/Cart.kt");
        assertThat(find("target/classes", "Bill.kt")).isEmpty();
    }

    @Test
    void file_name_cannot_leave_its_package() throws IOException {
        compile("target/classes");
        source("src/main/java/" + SOURCE, CODE);

        assertThat(find("target/classes", "../report/Cart.java")).isEmpty();
    }
}
