package dev.ariadne.kvstore.host;

import dev.ariadne.raft.host.NoteFile;
import dev.ariadne.raft.storage.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Detects a change of the session limit on a node that has no snapshot yet. A snapshot records the limit, but the log
 * does not. With another limit, a replay of the log evicts other sessions, and therefore applies other writes.
 */
final class SessionLimitNote {
    private SessionLimitNote() {}

    /** Records the limit at the first start, and warns if a later start has another limit. */
    static void check(Path directory, long limit, Consumer<String> warnings) {
        NoteFile file = new NoteFile(directory.resolve(".sessions"));
        try {
            List<List<Long>> rows = file.read();
            long first = rows.isEmpty() ? limit : rows.get(0).get(0);
            if (rows.isEmpty()) {
                file.write(List.of(List.of(limit)));
            } else if (first != limit) {
                warnings.accept("--sessions is " + limit + ", but this node first ran with " + first
                        + ", and a change can lose acknowledged writes; unless the other nodes have always had " + limit
                        + ", restart with --sessions " + first);
            }
        } catch (IOException e) {
            warnings.accept("cannot record the session limit: " + FileErrors.line(e));
        }
    }
}
