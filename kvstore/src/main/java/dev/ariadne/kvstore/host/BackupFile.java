package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.machine.KvSnapshot;
import dev.ariadne.kvstore.machine.Sessions.Session;
import dev.ariadne.kvstore.machine.Stored;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.wiring.BackupFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/**
 * A verified backup file. Unlike {@link Backup}, it does not hold the data in memory, so it may be larger than the heap.
 *
 * @param clusterId the ID of the cluster that the backup was taken from
 * @param snapshot the last entry that the backup includes, and the membership at that entry
 * @param keys the number of keys
 * @param sessions the number of open sessions
 * @param sessionsMax the session limit of the cluster
 */
public record BackupFile(Path file, long clusterId, Snapshot snapshot, int keys, int sessions, int sessionsMax) {
    /**
     * Reads a whole backup file as a stream, and verifies it.
     *
     * @throws IOException with a one-line message that locates the corruption, if the file is invalid
     */
    public static BackupFile verify(Path file) throws IOException {
        return BackupFiles.read(file, contents -> {
            KvSnapshot.Header header = KvSnapshot.scan(contents.pieces(), (key, stored) -> {}, (id, session) -> {});
            Backup.checkEnd(header.applied(), contents.meta());
            return new BackupFile(
                    file,
                    contents.clusterId(),
                    contents.meta(),
                    header.pairs(),
                    header.sessions(),
                    header.sessionsMax());
        });
    }

    /** Reads the file again, and passes its pairs and then its sessions to the callbacks, each in ascending order. */
    public void forEach(BiConsumer<Bytes, Stored> onPair, BiConsumer<Long, Session> onSession) throws IOException {
        BackupFiles.read(file, contents -> KvSnapshot.scan(contents.pieces(), onPair, onSession));
    }

    BackupFile renamedTo(Path name) {
        return new BackupFile(name, clusterId, snapshot, keys, sessions, sessionsMax);
    }
}
