package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Recovered;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data that earlier versions have written must still load completely. Each folder is named after the commit that wrote
 * it. It contains a compressed data directory and backup, and the expected key-value pairs in Base64.
 */
class StoredByEarlierVersionsTest {
    private static final Path STORED = Path.of("src/test/resources/stored");
    private static final int SESSIONS = 10_000;

    @TempDir
    private Path temporary;

    static List<Path> versions() throws IOException {
        try (Stream<Path> folders = Files.list(STORED)) {
            return folders.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void data_directory_and_backup_load_completely(Path version) throws IOException {
        Path node = unpack(version);
        List<String> pairs = Files.readAllLines(version.resolve("pairs"));
        KvState found = Backup.ofNode(node, SESSIONS).state();
        assertThat(pairs(found)).isEqualTo(pairs);
        assertThat(pairs(Backup.read(temporary.resolve("backup")).state())).isEqualTo(pairs);
        try (FileDisk disk = FileDisk.open(node)) {
            Recovered recovered =
                    Recovered.recover(disk, RaftNodeConfig.DEFAULT.wal()); // like a node, this also writes
            recovered.wal().close();
        }
        assertThat(Backup.ofNode(node, SESSIONS).state().digest()).isEqualTo(found.digest());
        Path next = temporary.resolve("next");
        Backup.ofNode(node, SESSIONS).restore(1, List.of(new Address("127.0.0.1", 9021)), "", next);
        assertThat(pairs(Backup.ofNode(next, SESSIONS).state())).isEqualTo(pairs);
    }

    /** Nodes that were upgraded with snapshots at different indexes would otherwise report a difference. */
    @ParameterizedTest
    @MethodSource("versions")
    void replay_from_an_older_snapshot_gives_the_same_digest(Path version) throws IOException {
        Path node = unpack(version);
        long digest = Backup.ofNode(node, SESSIONS).state().digest();
        try (Stream<Path> files = Files.list(node)) {
            Files.delete(files.filter(file -> file.getFileName().toString().startsWith("snapshot-"))
                    .max(Path::compareTo)
                    .orElseThrow());
        }
        assertThat(Backup.ofNode(node, SESSIONS).state().digest()).isEqualTo(digest);
    }

    private Path unpack(Path version) throws IOException {
        Path node = Files.createDirectory(temporary.resolve("node"));
        try (Stream<Path> files = Files.list(version)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".gz")).toList()) {
                String name = file.getFileName().toString().replace(".gz", "");
                Path to = name.equals("backup") ? temporary.resolve(name) : node.resolve(name);
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    Files.copy(in, to);
                }
            }
        }
        return node;
    }

    private static List<String> pairs(KvState state) {
        Base64.Encoder encoder = Base64.getEncoder();
        return state.map().entrySet().stream()
                .map(pair -> encoder.encodeToString(pair.getKey().toByteArray()) + " "
                        + encoder.encodeToString(pair.getValue().value().toByteArray()))
                .toList();
    }
}
