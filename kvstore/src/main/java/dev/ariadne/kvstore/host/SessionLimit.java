package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.machine.KvSnapshot;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.host.NoteFile;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Keeps the session limit of a node that has no snapshot yet. A snapshot records the limit, but the log does not. With
 * another limit, a replay of the log evicts other sessions, and therefore applies other writes.
 */
final class SessionLimit {
    private SessionLimit() {}

    /** Returns the limit that a data directory has recorded next to its log. A snapshot takes precedence over it. */
    private static OptionalInt recorded(Path directory) throws IOException {
        List<List<Long>> rows = file(directory).read();
        return rows.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(Math.toIntExact(rows.get(0).get(0)));
    }

    /**
     * Records the limit of a recovered node. The limit may change only while the log has no command.
     *
     * @throws IOException with a one-line message if the log was written with another limit
     */
    static void require(int limit, RaftNode node, Path directory, Consumer<String> warnings) throws IOException {
        if (node.snapshotIndex() > 0) {
            return; // the state machine has compared the limits
        }
        int first = recorded(directory).orElse(limit);
        if (first != limit
                && node.entries(1, node.lastIndex() + 1).stream()
                        .anyMatch(entry -> !entry.data().isEmpty())) {
            throw new IOException("--sessions is " + limit + ", but " + directory + " was written with " + first
                    + ", and a change can lose acknowledged writes; start the node with --sessions " + first
                    + ", or replace it if the other nodes have another value");
        }
        try {
            file(directory).writeDurably(List.of(List.of((long) limit)));
        } catch (IOException e) { // a node must be able to restart on a full disk
            warnings.accept("cannot record the session limit: " + FileErrors.line(e));
        }
    }

    /**
     * Returns the limit with which to replay the log of a stopped node.
     *
     * @param stated the limit that the caller has stated
     * @throws IOException with a one-line message if the limit is unknown, or if the directory contradicts the caller
     */
    static int ofStoppedNode(Path directory, Disk disk, Image image, OptionalInt stated) throws IOException {
        OptionalInt stored =
                image.snapshot().index() > 0 ? OptionalInt.of(ofSnapshot(disk, image)) : recorded(directory);
        if (stored.isEmpty()) {
            return stated.orElseThrow(
                    () -> new IOException(
                            directory
                                    + " does not record its session limit; pass the node's value of --sessions, which is 10000 by default"));
        } else if (stated.isPresent() && !stated.equals(stored)) {
            throw new IOException("--sessions is " + stated.getAsInt() + ", but " + directory + " was written with "
                    + stored.getAsInt() + "; omit --sessions");
        }
        return stored.getAsInt();
    }

    private static int ofSnapshot(Disk disk, Image image) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(
                disk, image.identity().clusterId(), image.snapshot().last())) {
            return KvSnapshot.header(file.pieces()).sessionsMax();
        } catch (CodecException e) {
            throw new IOException("the snapshot in " + disk + " is invalid: " + e.getMessage(), e);
        }
    }

    private static NoteFile file(Path directory) {
        return new NoteFile(directory.resolve(".sessions"));
    }
}
