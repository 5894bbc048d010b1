package dev.ariadne.host.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the behaviour that a program has learned to expect from the simulated disk. */
class RealDiskTest {
    @TempDir
    Path directory;

    private final StopSignal stop = new StopSignal(4);

    private RealDisk open() throws IOException {
        return new RealDisk(directory, stop, () -> true);
    }

    @Test
    void a_log_keeps_its_length_if_the_process_ends_without_closing_it() throws IOException {
        try (RealDisk disk = open()) {
            DiskFile log = disk.create("log");
            for (int i = 0; i < 5; i++) {
                log.write(log.size(), ByteBuffer.allocate(10));
                log.sync();
            }
        }
        assertThat(directory.resolve("log")).hasSize(50);
    }

    @Test
    void two_handles_see_the_same_file() throws IOException {
        try (RealDisk disk = open()) {
            DiskFile writer = disk.create("file");
            DiskFile reader = disk.open("file");
            writer.truncate(7);
            assertThat(reader.read(0, ByteBuffer.allocate(10))).isEqualTo(7);
            writer.truncate(3);
            assertThat(reader.size()).isEqualTo(3);
        }
    }

    @Test
    void missing_and_existing_names_have_their_own_exceptions() throws IOException {
        try (RealDisk disk = open()) {
            disk.create("a");
            assertThatThrownBy(() -> disk.create("a")).isInstanceOf(FileAlreadyExistsException.class);
            assertThatThrownBy(() -> disk.open("b")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> disk.delete("b")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> disk.rename("b", "c")).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // cannot delete open files
    void a_sync_into_a_deleted_directory_fails_and_stops_the_process() throws IOException {
        try (RealDisk disk = open()) {
            DiskFile log = disk.create("log");
            disk.delete("log");
            Files.delete(directory.resolve(".lock"));
            Files.delete(directory);
            assertThatThrownBy(log::sync).hasMessageEndingWith("was deleted, moved or replaced");
            assertThat(stop.isGiven()).isTrue();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void a_sync_of_a_file_that_another_program_has_deleted_stops_the_process() throws IOException {
        try (RealDisk disk = open()) {
            DiskFile log = disk.create("new");
            disk.rename("new", "log");
            Files.delete(directory.resolve("log"));
            assertThatThrownBy(log::sync).hasMessageEndingWith("log was deleted, moved or replaced");
            assertThat(stop.isGiven()).isTrue();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void a_replaced_directory_is_not_changed(@TempDir Path other) throws IOException {
        try (RealDisk disk = open()) {
            disk.create("log");
            Files.move(directory, other.resolve("old"));
            Files.createDirectory(directory);
            Files.createFile(directory.resolve(".lock"));
            Files.createFile(directory.resolve("log"));
            assertThatThrownBy(() -> disk.delete("log")).hasMessageEndingWith("was deleted, moved or replaced");
            assertThatThrownBy(disk::syncDirectory).hasMessageEndingWith("was deleted, moved or replaced");
            assertThat(directory.resolve("log")).exists();
        }
    }

    @Test
    void the_program_may_sync_a_file_that_it_has_renamed_replaced_or_deleted() throws IOException {
        try (RealDisk disk = open()) {
            List<DiskFile> files = List.of(disk.create("a"), disk.create("b"), disk.create("c"));
            disk.rename("a", "b");
            disk.rename("b", "b");
            disk.delete("c");
            disk.create("c");
            for (DiskFile file : files) {
                file.sync();
            }
            assertThat(stop.isGiven()).isFalse();
        }
    }

    @Test
    void a_disk_cannot_be_used_after_its_lock_is_released() throws IOException {
        RealDisk disk = open();
        disk.close();
        assertThatThrownBy(() -> disk.create("log")).hasMessageEndingWith("the process has stopped");
    }

    @Test
    void boots_are_counted_outside_the_files_of_the_program() throws IOException {
        for (int boot = 1; boot <= 3; boot++) {
            try (RealDisk disk = open()) {
                assertThat(disk.countBoot(4)).isEqualTo(boot);
                assertThat(disk.list()).isEmpty();
            }
        }
        try (RealDisk disk = open()) {
            assertThatThrownBy(() -> disk.countBoot(5))
                    .hasMessageEndingWith("belongs to process 4: give each ID its own directory");
        }
    }
}
