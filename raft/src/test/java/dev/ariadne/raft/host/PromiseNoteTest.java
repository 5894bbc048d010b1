package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PromiseNoteTest {
    private static final Map<Identity, Promised> PROMISES = Map.of(
            new Identity(7, NodeId.of(2), 22), new Promised(3, 400),
            new Identity(7, NodeId.of(3), 33), new Promised(4, 0));

    @TempDir
    private Path directory;

    @Test
    void saved_promises_are_read_back() throws IOException {
        assertThat(new PromiseNote(directory).read(7)).isEmpty();
        new PromiseNote(directory).write(PROMISES);
        assertThat(new PromiseNote(directory).read(7)).isEqualTo(PROMISES);
    }

    @Test
    void new_note_replaces_a_note_of_any_length() throws IOException {
        PromiseNote note = new PromiseNote(directory);
        for (long index : new long[] {1, 2, 3, 4, 1_000_000, 5}) {
            Map<Identity, Promised> promises = Map.of(new Identity(7, NodeId.of(2), 22), new Promised(3, index));
            note.write(promises);
            assertThat(new PromiseNote(directory).read(7)).isEqualTo(promises);
        }
    }

    @Test
    void truncated_or_corrupt_note_is_ignored() throws IOException {
        new PromiseNote(directory).write(PROMISES);
        Path file = directory.resolve(".promised");
        byte[] whole = Files.readAllBytes(file);
        for (int size = 0; size < whole.length; size++) {
            Files.write(file, Arrays.copyOf(whole, size));
            assertThat(new PromiseNote(directory).read(7)).as("%s bytes", size).isEmpty();
        }
        whole[5] ^= 1;
        Files.write(file, whole);
        assertThat(new PromiseNote(directory).read(7)).isEmpty();
    }
}
