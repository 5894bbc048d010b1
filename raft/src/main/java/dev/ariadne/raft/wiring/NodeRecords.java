package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.CommittedMark;
import dev.ariadne.raft.host.PromiseNote;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Saves the commit index, and the acknowledgements and formats of the peers, next to the log. A failed write loses no
 * data. It only weakens the detection of truncated logs and rolled-back disks, or delays an upgrade of the format.
 */
final class NodeRecords implements Closeable {
    /** The values to save. Only the node loop may read them from a running node. */
    record Values(long commit, Map<Identity, Promised> promises) {
        static Values of(RaftNode node) {
            return new Values(node.durableCommit(), node.promises());
        }
    }

    private final RaftNode node;
    private final Consumer<String> warnings;
    private final PromiseNote promises;
    private final CommittedMark committed;
    private final MemberFormats formats;

    /** Opens the records, and passes the saved acknowledgements to the node. */
    NodeRecords(Path directory, RaftNode node, MemberFormats formats, Consumer<String> warnings) throws IOException {
        this.node = node;
        this.formats = formats;
        Set<String> reported = ConcurrentHashMap.newKeySet();
        this.warnings = line -> {
            if (reported.add(line)) {
                warnings.accept(line);
            }
        };
        promises = new PromiseNote(directory);
        node.recall(promises.read(node.identity().clusterId()));
        formats.load(node.identity().clusterId());
        committed = CommittedMark.open(directory, node.identity());
    }

    void write(Values values) {
        try {
            committed.write(values.commit());
        } catch (IOException e) {
            warnings.accept("cannot record the commit index: " + FileErrors.line(e));
        }
        try {
            promises.write(values.promises());
        } catch (IOException e) {
            warnings.accept("cannot record the state that peers have acknowledged: " + FileErrors.line(e));
        }
        try {
            formats.save();
        } catch (IOException e) {
            warnings.accept("cannot record the formats that peers support: " + FileErrors.line(e));
        }
    }

    /** Saves the values one last time. The node loop must have stopped. */
    @Override
    public void close() throws IOException {
        write(Values.of(node));
        committed.close();
    }
}
