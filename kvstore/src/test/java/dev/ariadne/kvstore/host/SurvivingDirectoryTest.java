package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.Wal;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three data directories survives, and a new cluster is created from it. */
class SurvivingDirectoryTest {
    private static final int SESSIONS = 100;
    private static final Bytes KEY = Bytes.utf8("colour");

    @TempDir
    private Path temporary;

    private Path left;

    @BeforeEach
    void survive() throws IOException {
        left = temporary.resolve("left");
        AddressBook first = AddressBook.EMPTY;
        for (int id = 1; id <= 3; id++) {
            first = first.with(NodeId.of(id), new Contact("10.0.0." + id + ":9021", 0));
        }
        try (FileDisk disk = FileDisk.open(left)) {
            Bootstrap.format(disk, new Identity(7, NodeId.of(2), 11), first);
            Wal log = Recovered.recover(disk, new WalOptions(1 << 20)).wal();
            log.append(
                    new HardState(2, null, 4),
                    List.of(
                            entry(4, new Command.OpenSession()),
                            entry(5, new Command.InSession(4, 1, new Put(KEY, Bytes.utf8("blue"))))));
            log.close();
        }
    }

    private static Entry entry(long index, Command command) {
        return new Entry(new EntryId(2, index), KvCodec.encode(command), null);
    }

    @Test
    void backup_includes_entries_that_are_not_known_to_be_committed() throws IOException {
        KvState state = Backup.ofNode(left, SESSIONS).state();
        assertThat(state.map().get(KEY).value()).isEqualTo(Bytes.utf8("blue"));
        assertThat(state.map().get(KEY).revision()).isEqualTo(5);
    }

    @Test
    void restored_single_node_cluster_keeps_the_data_and_reuses_no_id_or_revision() throws IOException {
        Address alone = new Address("127.0.0.1", 9021);
        Path next = temporary.resolve("next");
        Backup.ofNode(left, SESSIONS).restore(1, List.of(alone), "", next);
        try (FileDisk disk = FileDisk.open(next)) {
            Image image = Recovered.inspect(disk);
            assertThat(image.identity().clusterId()).isNotEqualTo(7);
            assertThat(image.snapshot().configuration()).isEqualTo(Configuration.of(1));
            assertThat(image.last().index()).isGreaterThan(1L << 40);
        }
        KvState restored = Backup.ofNode(next, SESSIONS).state();
        assertThat(restored.map())
                .isEqualTo(Backup.ofNode(left, SESSIONS).state().map());
        assertThat(restored.sessions().byId()).containsOnlyKeys(4L);
    }

    @Test
    void unusable_directory_is_rejected_with_the_reason() throws IOException {
        try (FileDisk running = FileDisk.open(left)) {
            assertThatThrownBy(() -> Backup.ofNode(left, SESSIONS)).hasMessageContaining("stop the node first");
            assertThat(running.list()).isNotEmpty();
        }
        Path joining = temporary.resolve("joining");
        try (FileDisk disk = FileDisk.open(joining)) {
            Bootstrap.format(disk, new Identity(7, NodeId.of(4), 12), AddressBook.EMPTY);
        }
        assertThatThrownBy(() -> Backup.ofNode(joining, SESSIONS)).hasMessageContaining("has not joined a cluster yet");
    }
}
