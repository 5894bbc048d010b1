package dev.ariadne.sim.engine.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectSourcesTest {
    @TempDir
    Path top;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(top.resolve(path).getParent());
        Files.writeString(top.resolve(path), text, ISO_8859_1);
    }

    private Optional<String> find(String packageName, String fileName) {
        return new ProjectSources(top.resolve("tests"), top)
                .find(packageName, fileName)
                .map(SourceFile::path);
    }

    @Test
    void module_under_test_comes_before_the_other_modules() throws IOException {
        write("api/src/main/java/shop/Cart.java", "");
        write("tests/src/test/java/shop/Cart.java", "");
        write("services/billing/src/main/java/shop/Bill.java", "// not UTF-8: \u00e9");
        assertThat(find("shop", "Cart.java")).contains("tests/src/test/java/shop/Cart.java");
        assertThat(find("shop", "Bill.java")).contains("services/billing/src/main/java/shop/Bill.java");
    }

    @Test
    void file_of_another_package_is_not_found() throws IOException {
        write("tests/src/main/java/shop/Socket.java", "");
        assertThat(find("java.net", "Socket.java")).isEmpty();
        assertThat(find("", "Socket.java")).isEmpty();
    }

    @Test
    void kotlin_file_may_omit_the_directories_of_its_package() throws IOException {
        write("tests/src/main/kotlin/Cart.kt", "package com.shop\n");
        assertThat(find("com.shop", "Cart.kt")).contains("tests/src/main/kotlin/Cart.kt");
        assertThat(find("org.library", "Cart.kt")).isEmpty();
    }

    @Test
    void file_name_cannot_leave_the_source_folders() throws IOException {
        write("tests/src/main/java/Cart.java", "");
        write("tests/notes.txt", "");
        assertThat(find("", "../notes.txt")).isEmpty();
    }
}
