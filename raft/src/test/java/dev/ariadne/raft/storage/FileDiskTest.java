package dev.ariadne.raft.storage;

import static dev.ariadne.raft.storage.StorageScript.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.raft.Jvms;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.storage.Disk.DiskFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileDiskTest extends DiskContract {
    @TempDir
    Path parent;

    private FileDisk disk;

    @BeforeEach
    void open() throws IOException {
        disk = FileDisk.open(parent.resolve("disk"));
    }

    @AfterEach
    void close() throws IOException {
        disk.close();
    }

    @Override
    protected Disk disk() {
        return disk;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", ".lock", "a/b", "../a", "/a", "a\0"})
    void name_outside_the_flat_directory_is_rejected(String name) {
        assertThatThrownBy(() -> disk.create(name)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> disk.open(name)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> disk.delete(name)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> disk.rename("a", name)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void directories_and_hidden_files_are_not_files_of_the_disk() throws IOException {
        Files.createDirectory(parent.resolve("disk/lost+found"));
        Files.writeString(parent.resolve("disk/.hidden"), "");
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void errors_name_the_path_and_the_reason() throws IOException {
        Path directory = parent.resolve("disk");
        assertThatThrownBy(() -> disk.open("a"))
                .hasMessage("cannot open " + directory.resolve("a") + ": there is no such file");
        disk.create("a").close();
        assertThatThrownBy(() -> disk.create("a"))
                .hasMessage("cannot create " + directory.resolve("a") + ": it already exists");
        assertThatThrownBy(() -> FileDisk.open(parent.resolve("x/y")))
                .hasMessage("cannot open directory " + parent.resolve("x/y")
                        + ": there is no such file, because there is no directory " + parent.resolve("x"));
    }

    @Test
    void preallocated_space_of_a_log_is_invisible_and_is_released() throws IOException {
        Path path = parent.resolve("disk/log");
        try (DiskFile log = disk.create("log")) {
            for (int i = 0; i < 100; i++) {
                assertThat(log.write(3L * i, ByteBuffer.wrap(new byte[] {1, 2, 3})))
                        .isEqualTo(3);
                log.sync();
            }
            assertThat(Files.size(path)).isGreaterThan(FileDisk.ROOM_BYTES);
            assertThat(log.size()).isEqualTo(300);
            ByteBuffer into = ByteBuffer.allocate(10);
            assertThat(log.read(298, into)).isEqualTo(2);
            assertThat(into.limit()).isEqualTo(10);
            assertThat(log.read(300, into)).isZero();
            disk.create("next").close();
            assertThat(Files.size(path))
                    .as("truncated before another file is created")
                    .isEqualTo(300);
            log.write(300, ByteBuffer.wrap(new byte[] {4}));
            assertThat(Files.size(path)).isGreaterThan(FileDisk.ROOM_BYTES);
            log.truncate(200);
            assertThat(Files.size(path)).isEqualTo(200);
            assertThat(log.size()).isEqualTo(200);
            log.write(201, ByteBuffer.wrap(new byte[] {5}));
        }
        byte[] expected = new byte[202];
        for (int i = 0; i < 200; i++) {
            expected[i] = (byte) (1 + i % 3);
        }
        expected[201] = 5;
        assertThat(Files.readAllBytes(path)).isEqualTo(expected);
    }

    @Test
    void a_small_append_to_a_log_costs_little_more_than_a_page() throws IOException {
        Path io = Path.of("/proc/self/io");
        assumeTrue(Files.isReadable(io), "this system does not report I/O statistics");
        try (DiskFile log = disk.create("log")) {
            for (int i = 0; i < 3; i++) {
                log.write(200L * i, ByteBuffer.allocate(200));
                log.sync();
            }
            long before = writtenBytes(io);
            for (int i = 3; i < 203; i++) {
                log.write(200L * i, ByteBuffer.allocate(200));
                log.sync();
            }
            assertThat(writtenBytes(io) - before).isLessThan(200 * (8 << 10));
        }
    }

    private static long writtenBytes(Path io) throws IOException {
        return Files.readAllLines(io).stream()
                .filter(line -> line.startsWith("write_bytes: "))
                .mapToLong(line -> Long.parseLong(line.substring("write_bytes: ".length())))
                .sum();
    }

    @Test
    void file_that_is_synced_once_is_not_preallocated() throws IOException {
        try (DiskFile file = disk.create("snapshot")) {
            for (int i = 0; i < 100; i++) {
                file.write(i, ByteBuffer.wrap(new byte[] {1}));
            }
            file.sync();
            assertThat(Files.size(parent.resolve("disk/snapshot"))).isEqualTo(100);
        }
    }

    @Test
    void a_large_file_is_synced_while_it_grows() throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(64 << 10);
        try (DiskFile file = disk.create("snapshot")) {
            for (int i = 0; i < 16 * 4; i++) {
                assertThat(disk.syncs()).as("after %s pieces", i).isEqualTo(Math.max(0, i - 1) / 16);
                file.write((long) i * piece.capacity(), piece.clear());
            }
            file.sync();
            assertThat(disk.syncs()).isEqualTo(4);
            assertThat(Files.size(parent.resolve("disk/snapshot")))
                    .as("without preallocation")
                    .isEqualTo(4 << 20);
        }
    }

    /** A program that repeats a failed write would not learn that a sync inside that write has lost its earlier writes. */
    @Test
    void a_disk_without_preallocation_never_syncs_inside_a_write() throws IOException {
        try (FileDisk plain = FileDisk.openWithoutPreallocation(parent.resolve("plain"));
                DiskFile file = plain.create("snapshot")) {
            file.write(0, ByteBuffer.allocate(2 << 20));
            file.write(file.size(), ByteBuffer.allocate(1));
            assertThat(plain.syncs()).isZero();
        }
    }

    @Test
    void log_is_synced_only_on_request() throws IOException {
        ByteBuffer batch = ByteBuffer.allocate(600 << 10);
        try (DiskFile file = disk.create("log")) {
            for (int i = 0; i < 10; i++) {
                file.write((long) i * batch.capacity(), batch.clear());
                file.sync();
            }
            assertThat(disk.syncs()).isEqualTo(10);
        }
    }

    @Test
    void log_of_a_killed_process_is_recovered_despite_preallocated_zeros() throws Exception {
        Process writer = Jvms.of(Appender.class, parent.resolve("killed").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        long acknowledged = 0;
        try (BufferedReader out = writer.inputReader()) {
            while (acknowledged < 500) {
                acknowledged = Long.parseLong(out.readLine());
            }
            writer.destroyForcibly().waitFor();
        }
        Path log = parent.resolve("killed").resolve(FileNames.segment(1));
        long withRoom = Files.size(log);
        assertThat(withRoom).isGreaterThan(FileDisk.ROOM_BYTES);
        try (FileDisk killed = FileDisk.open(parent.resolve("killed"))) {
            Recovered recovered = Recovered.recover(killed, WalOptions.DEFAULT);
            assertThat(recovered.image().last().index()).isGreaterThanOrEqualTo(acknowledged);
            assertThat(Files.size(log)).as("without preallocation").isLessThan(withRoom);
            long next = recovered.wal().last().index() + 1;
            recovered.wal().append(null, entries(1, next, next, 10));
            recovered.wal().close();
            assertThat(Recovered.inspect(killed).last().index()).isEqualTo(next);
        }
    }

    /** Appends to a log until it is killed, and prints each durable index. */
    static final class Appender {
        public static void main(String[] arguments) throws IOException {
            FileDisk disk = FileDisk.open(Path.of(arguments[0]));
            Bootstrap.format(disk, StorageScript.IDENTITY, AddressBook.EMPTY);
            Wal wal = Recovered.recover(disk, WalOptions.DEFAULT).wal();
            wal.append(new HardState(1, null, 0), List.of());
            for (long index = 1; ; index++) {
                wal.append(null, entries(1, index, index, 10));
                System.out.println(index);
            }
        }
    }
}
