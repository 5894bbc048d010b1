package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileErrorsTest {
    @TempDir
    private Path directory;

    @Test
    void a_missing_directory_is_named() {
        Path file = directory.resolve("none/node");
        assertThat(FileErrors.line(new NoSuchFileException(file.toString())))
                .isEqualTo(
                        file + ": there is no such file, because there is no directory " + directory.resolve("none"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no Unix permissions.")
    void permission_error_names_the_owner_of_the_file() throws IOException {
        Path file = Files.createFile(directory.resolve("log"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(FileErrors.line(new AccessDeniedException(file.toString())))
                .isEqualTo("%s: permission denied: user %s may not use %s, which belongs to %s (rw-------)"
                        .formatted(file, System.getProperty("user.name"), file, Files.getOwner(file)));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no Unix permissions.")
    void permission_error_on_creation_names_the_directory() {
        assertThat(FileErrors.reason(
                        new AccessDeniedException(directory.resolve("new").toString())))
                .contains("may not use " + directory + ", which");
    }

    @Test
    void message_of_the_operating_system_is_passed_on() {
        assertThat(FileErrors.line(new FileSystemException("/a", null, "Read-only file system")))
                .isEqualTo("/a: Read-only file system");
        assertThat(FileErrors.line(new IOException("one line"))).isEqualTo("one line");
    }
}
