package dev.ariadne.raft.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.storage.Restoration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BackupFilesTest {
    private static final EntryId LAST = new EntryId(2, 100);

    @TempDir
    Path folder;

    private long restore(int id, String name, long after) throws IOException {
        return BackupFiles.restore(
                new BackupFiles.Origin(7, new Snapshot(LAST, Configuration.of(1)), 0),
                start -> Collections.emptyIterator(),
                id,
                List.of(Address.parse("127.0.0.1:1"), Address.parse("127.0.0.1:2")),
                name,
                after,
                folder.resolve(name + id));
    }

    @Test
    void members_of_one_restore_agree_on_indexes_that_other_restores_avoid() throws IOException {
        long first = restore(1, "first", 0);
        assertThat(restore(2, "first", 0)).isEqualTo(first);
        assertThat(Math.abs(restore(1, "second", 0) - first)).isGreaterThan(1L << 32);
        assertThat(restore(1, "third", first)).isGreaterThan(first + (1L << 40));
    }

    @Test
    void sole_member_starts_at_its_clock_unless_the_clock_is_wrong() {
        long now = 1_800_000_000_000_000L;
        EntryId first = Restoration.beginningOfSoleMember(LAST, 0, now, 9);
        assertThat(Restoration.beginningOfSoleMember(LAST, 0, now + 1_000_000, 5)
                        .index())
                .isEqualTo(first.index() + 1_000_000);
        assertThat(Restoration.beginningOfSoleMember(first, 0, now - 1, 5))
                .isEqualTo(Restoration.beginning(first, 0, 5));
        assertThat(Restoration.beginningOfSoleMember(LAST, 0, 1_000_000, 5))
                .isEqualTo(Restoration.beginning(LAST, 0, 5));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void backups_and_data_files_are_private() throws IOException {
        restore(1, "data", 0);
        BackupFiles.create(folder.resolve("backup"), temporary -> Files.writeString(temporary, "x"));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.skip(1).toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .endsWith("------");
            }
        }
    }
}
