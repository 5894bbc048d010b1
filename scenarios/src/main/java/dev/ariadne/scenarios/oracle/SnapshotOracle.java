package dev.ariadne.scenarios.oracle;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.kvstore.machine.KvMachine;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.SnapshotFile;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the durable snapshots when a node crashes and at the end of a run.
 *
 * <ul>
 *   <li>Snapshot: snapshots that end at the same entry are byte-for-byte identical on all nodes, and their contents
 *       equal the model's state at that entry.
 * </ul>
 */
final class SnapshotOracle {
    private record Contents(Snapshot meta, long hash) {}

    private final GlobalView view;
    private final MachineOracle machines;
    private final int sessionsMax;

    /** Keyed by the snapshot's last entry. */
    private final Map<EntryId, Contents> known = new TreeMap<>();

    /** The last entry of the most recently checked snapshot of each node. */
    private final Map<Integer, EntryId> seen = new TreeMap<>();

    SnapshotOracle(GlobalView view, MachineOracle machines, int sessionsMax) {
        this.view = view;
        this.machines = machines;
        this.sessionsMax = sessionsMax;
    }

    void check(int node) {
        Image image = view.image(node);
        if (image == null || image.snapshot().index() == 0) {
            return;
        }
        EntryId last = image.snapshot().last();
        if (!last.equals(seen.put(node, last))) {
            check(node, last);
        }
    }

    private void check(int node, EntryId last) {
        ObservedCluster cluster = view.cluster();
        try (SnapshotFile file = SnapshotFile.open(cluster.durableDisk(node), cluster.clusterId(), last)) {
            List<Bytes> pieces = new ArrayList<>();
            file.pieces().forEachRemaining(pieces::add);
            checkSame(node, last, new Contents(file.meta(), hash(pieces)));
            checkState(node, last, pieces);
        } catch (IOException | IllegalStateException e) {
            view.report("Snapshot", node, "the snapshot " + last + " cannot be read: " + e.getMessage());
        }
    }

    private static long hash(List<Bytes> pieces) {
        Hasher hasher = Hashing.murmur3_128().newHasher();
        pieces.forEach(piece -> hasher.putInt(piece.length()).putBytes(piece.buffer()));
        return hasher.hash().asLong();
    }

    private void checkSame(int node, EntryId last, Contents contents) {
        Contents first = known.putIfAbsent(last, contents);
        view.require(
                first == null || first.equals(contents),
                "Snapshot",
                node,
                "snapshot %s is %s, but another node has %s",
                last,
                contents,
                String.valueOf(first));
    }

    private void checkState(int node, EntryId last, List<Bytes> pieces) {
        KvMachine machine = new KvMachine(sessionsMax, 1);
        machine.restore(last.index(), pieces.iterator());
        KvState state = machine.state();
        ModelMachine model = machines.model();
        view.require(
                last.index() <= model.applied()
                        && state.digest() == model.digest(last.index())
                        && model.holds(state.map(), last.index()),
                "Snapshot",
                node,
                "snapshot %s differs from the model's state at that entry",
                last);
    }
}
