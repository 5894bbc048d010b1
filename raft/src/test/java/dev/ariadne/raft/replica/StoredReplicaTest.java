package dev.ariadne.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Loads the data that earlier versions wrote for a counter with the value 51. Each folder is named after a commit. */
class StoredReplicaTest {
    @TempDir
    private Path temporary;

    static List<Path> versions() throws IOException {
        return list(Path.of("src/test/resources/stored"));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void data_directory_and_backup_load_completely(Path version) throws IOException {
        Path node = Files.createDirectory(temporary.resolve("node"));
        for (Path file : list(version)) {
            String name = file.getFileName().toString().replace(".gz", "");
            try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                Files.copy(in, (name.equals("backup") ? temporary : node).resolve(name));
            }
        }
        Path restored = temporary.resolve("restored");
        Backups.restore(temporary.resolve("backup"), restored, 1, List.of("127.0.0.1:7000"));

        for (Path directory : List.of(node, restored)) {
            Counter counter = new Counter();
            Backups.fromDirectory(counter, directory, Path.of(directory + ".backup"));
            assertThat(counter.value).isEqualTo(51);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static final class Counter implements ReplicatedState<Long> {
        private long value;

        @Override
        public Long apply(Bytes command) {
            return ++value;
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return List.of(Bytes.utf8(Long.toString(value)));
        }

        @Override
        public void restore(Iterator<Bytes> pieces) {
            value = Long.parseLong(pieces.next().toUtf8());
        }
    }
}
