package dev.ariadne.raft.host;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The {@link NoteFile} in which the host periodically saves the {@link Promised} state of the peers, so that it survives
 * a restart. Each row has a peer's ID, incarnation, term and index. Thread-safe.
 */
@Internal
public final class PromiseNote {
    private final NoteFile file;

    public PromiseNote(Path directory) {
        file = new NoteFile(directory.resolve(".promised"));
    }

    /** Returns the saved promises, or an empty map if the file is missing or corrupt. */
    public Map<Identity, Promised> read(long clusterId) throws IOException {
        Map<Identity, Promised> noted = new LinkedHashMap<>();
        for (List<Long> row : file.read()) {
            noted.put(new Identity(clusterId, NodeId.of(row.get(0)), row.get(1)), new Promised(row.get(2), row.get(3)));
        }
        return noted;
    }

    public void write(Map<Identity, Promised> promises) throws IOException {
        List<List<Long>> rows = new ArrayList<>();
        promises.forEach((from, promised) ->
                rows.add(List.of(from.nodeId().value(), from.incarnation(), promised.term(), promised.index())));
        file.write(rows);
    }
}
