package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotStoreTest {
    private static final Identity IDENTITY = new Identity(77, NodeId.of(1), 11);

    private final MemoryDisk disk = new MemoryDisk();
    private final SnapshotStore store = new SnapshotStore(disk, IDENTITY);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_536, 200_000})
    void recovery_finds_a_saved_snapshot_after_a_power_loss(int size) throws IOException {
        Bootstrap.format(disk, IDENTITY, AddressBook.EMPTY);
        store.save(at(5), randomBytes(size));

        MemoryDisk left = disk.afterPowerFailure(MemoryDisk.Outcome.NOTHING);
        Image image = Recovered.recover(left, WalOptions.DEFAULT).image();

        assertThat(image.snapshot()).isEqualTo(at(5));
        assertThat(new SnapshotStore(left, IDENTITY).load(at(5))).isEqualTo(randomBytes(size));
    }

    @Test
    void only_the_newest_two_snapshots_are_kept() throws IOException {
        for (int index = 1; index <= 3; index++) {
            store.save(at(index), Bytes.utf8("state " + index));
        }

        assertThat(store.load(at(2))).hasToString("state 2");
        assertThatThrownBy(() -> store.load(at(1))).isInstanceOf(IOException.class);
    }

    @Test
    void save_leaves_no_file_on_a_full_disk_and_can_be_retried() throws IOException {
        disk.withRoomFor(1000);
        assertThatThrownBy(() -> store.save(at(5), randomBytes(2000))).isInstanceOf(DiskFullException.class);
        assertThat(disk.list()).isEmpty();

        disk.withRoomFor(10_000);
        store.save(at(5), randomBytes(2000));
        assertThat(store.load(at(5))).isEqualTo(randomBytes(2000));
    }

    @Test
    void corrupt_contents_are_reported_with_a_checked_exception() throws IOException {
        store.save(at(5), randomBytes(2000));
        String name = disk.list().get(0);
        byte[] contents = disk.contents(name);
        contents[1000] ^= 1;
        disk.plant(name, contents);

        assertThatThrownBy(() -> store.load(at(5))).isInstanceOf(CorruptException.class);
    }

    @Test
    void snapshot_that_recovery_could_not_use_is_rejected() throws IOException {
        assertThatThrownBy(() -> store.save(new Snapshot(new EntryId(1, 5), Configuration.EMPTY), Bytes.EMPTY))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> store.save(new Snapshot(EntryId.ZERO, Configuration.of(1)), Bytes.EMPTY))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(disk.list()).isEmpty();
    }

    private static Snapshot at(long index) {
        return new Snapshot(new EntryId(1, index), Configuration.of(1, 2, 3));
    }

    private static Bytes randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
