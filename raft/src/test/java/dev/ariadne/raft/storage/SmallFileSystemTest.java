package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a real file system: a tmpfs of 256 KiB. Skipped if the test may not mount one. */
class SmallFileSystemTest {
    @TempDir
    Path parent;

    private Path small;
    private boolean mounted;

    @BeforeEach
    void mount() throws Exception {
        small = Files.createDirectory(parent.resolve("small"));
        mounted = run("mount", "-t", "tmpfs", "-o", "size=256k", "none", small.toString());
        assumeTrue(mounted, "this test needs permission to mount a file system");
    }

    @AfterEach
    void unmount() throws Exception {
        if (mounted) {
            assertThat(run("umount", "-l", small.toString())).isTrue();
        }
    }

    private static boolean run(String... command) throws Exception {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getInputStream().readAllBytes();
            return process.waitFor() == 0;
        } catch (IOException noSuchCommand) {
            return false;
        }
    }

    @Test
    void log_loses_nothing_on_a_full_file_system_and_continues_when_space_is_freed() throws IOException {
        Path ballast = small.resolve(".ballast");
        Files.write(ballast, new byte[100 << 10]);
        List<Entry> written = new ArrayList<>();
        try (FileDisk disk = FileDisk.open(small.resolve("node"))) {
            Bootstrap.format(disk, StorageScript.IDENTITY, AddressBook.EMPTY);
            Wal wal = Recovered.recover(disk, new WalOptions(32 << 10)).wal();
            wal.append(new HardState(1, null, 0), List.of());
            assertThatThrownBy(() -> fill(wal, written))
                    .isInstanceOf(DiskFullException.class)
                    .hasMessageContaining("No space left on device");
            assertThat(written).hasSizeBetween(10, 60);
            assertThat(Recovered.inspect(disk).entries()).isEqualTo(written);
            assertThatThrownBy(() -> SnapshotWriter.create(
                            disk,
                            StorageScript.IDENTITY.clusterId(),
                            new Snapshot(new EntryId(1, 1), StorageScript.MEMBERS)))
                    .isInstanceOf(DiskFullException.class);
            Recovered restarted = Recovered.recover(disk, WalOptions.DEFAULT);
            assertThat(restarted.image().entries()).isEqualTo(written);
            Files.delete(ballast);
            append(restarted.wal(), written);
            assertThat(Recovered.recover(disk, WalOptions.DEFAULT).image().entries())
                    .isEqualTo(written);
        }
    }

    private static void fill(Wal wal, List<Entry> written) throws IOException {
        while (written.size() < 1000) {
            append(wal, written);
        }
    }

    private static void append(Wal wal, List<Entry> written) throws IOException {
        Entry next = Entry.normal(1, written.size() + 1, StorageScript.bytes(3000));
        wal.append(null, List.of(next));
        written.add(next);
    }
}
