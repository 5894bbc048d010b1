package dev.ariadne.host.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
