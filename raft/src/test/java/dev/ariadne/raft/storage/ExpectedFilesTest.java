package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.EntryId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not move a directory with open files")
class ExpectedFilesTest {
    private static final String OLD_SNAPSHOT = FileNames.snapshot(new EntryId(1, 5));

    @TempDir
    private Path temporary;

    private Path directory;
    private FileDisk disk;

    static List<String> needed() {
        return List.of(FileNames.segment(1), FileNames.segment(2), FileNames.snapshot(new EntryId(1, 9)));
    }

    @BeforeEach
    void create_files() throws IOException {
        directory = temporary.resolve("data");
        disk = FileDisk.open(directory);
        disk.create(OLD_SNAPSHOT).close();
        for (String name : needed()) {
            disk.create("new.tmp").close();
            disk.rename("new.tmp", name);
        }
        assertThat(disk.findLoss()).isNull();
    }

    @AfterEach
    void close() throws IOException {
        disk.close();
    }

    @ParameterizedTest
    @MethodSource("needed")
    void deleted_file_is_a_loss(String name) throws IOException {
        Files.delete(directory.resolve(name));
        assertThat(disk.findLoss()).isEqualTo("the file " + directory.resolve(name) + " was deleted or moved");
    }

    @Test
    void copy_of_the_newest_segment_is_a_loss() throws IOException {
        Path segment = directory.resolve(FileNames.segment(2));
        Files.copy(Files.move(segment, temporary.resolve("original")), segment);
        assertThat(disk.findLoss()).isEqualTo("the file " + segment + " was replaced");
    }

    @Test
    void moved_or_replaced_directory_is_a_loss() throws IOException {
        Files.move(directory, temporary.resolve("original"));
        assertThat(disk.findLoss()).isEqualTo("the data directory " + directory + " was deleted or moved");
        Files.createDirectory(directory);
        assertThat(disk.findLoss()).isEqualTo("the data directory " + directory + " was replaced");
    }

    @Test
    void own_changes_and_unneeded_files_are_not_a_loss() throws IOException {
        disk.delete(FileNames.segment(1));
        disk.create("new.tmp").close();
        disk.rename("new.tmp", FileNames.segment(2));
        Files.delete(directory.resolve(OLD_SNAPSHOT));
        assertThat(disk.findLoss()).isNull();
    }

    @Test
    void other_error_is_not_a_loss() throws IOException {
        Files.move(directory, temporary.resolve("original"));
        Files.createSymbolicLink(directory, directory); // every access now fails with ELOOP
        assertThat(disk.findLoss()).isNull();
        Files.delete(directory);
    }
}
