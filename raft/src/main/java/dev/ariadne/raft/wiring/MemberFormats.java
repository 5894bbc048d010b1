package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.FormatQuery;
import dev.ariadne.raft.host.NoteFile;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The latest response of each member to a {@link FormatQuery}. The responses survive a restart, so that a cluster can
 * raise its format even if one of its members stays down. Thread-safe.
 */
final class MemberFormats {
    /** Each row has a member's ID, incarnation and format. */
    private final NoteFile file;

    private final Map<NodeId, FormatQuery.Response> responses = new ConcurrentHashMap<>();

    MemberFormats(Path directory) {
        file = new NoteFile(directory.resolve(".formats"));
    }

    void load(long clusterId) throws IOException {
        for (List<Long> row : file.read()) {
            Identity member = new Identity(clusterId, NodeId.of(row.get(0)), row.get(1));
            add(new FormatQuery.Response(member, row.get(2).intValue()));
        }
    }

    void add(FormatQuery.Response response) {
        responses.put(response.from().nodeId(), response);
    }

    /** Returns the responses by member. The caller may add to them. */
    Map<NodeId, FormatQuery.Response> responses() {
        return responses;
    }

    /** Writes any new responses to the disk. The call may block, so the node loop must not make it. */
    void save() throws IOException {
        List<List<Long>> rows = new ArrayList<>();
        responses.forEach((member, response) ->
                rows.add(List.of(member.value(), response.from().incarnation(), (long) response.format())));
        file.writeDurably(rows);
    }
}
