package dev.ariadne.scenarios.oracle;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterators;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.scenarios.cluster.BridgedDisk;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.sim.disk.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the cluster could be restored if it were lost now. Runs the production restore code on copies of the
 * data.
 *
 * <ul>
 *   <li>Backup: a backup holds the state at its revision, and so does a disk that is restored from it.
 *   <li>NewCluster: after a power failure, take any majority of the disks. Among them, the disk with the most
 *       up-to-date log holds all committed entries, and so does a new cluster that starts from that disk.
 * </ul>
 */
final class SuccessorOracle {
    private static final long CLUSTER_ID = 1;

    private final GlobalView view;
    private final MachineOracle machines;
    private final int sessionsMax;

    SuccessorOracle(GlobalView view, MachineOracle machines, int sessionsMax) {
        this.view = view;
        this.machines = machines;
        this.sessionsMax = sessionsMax;
    }

    /** @param isCore whether the given nodes form a quorum of every possible configuration */
    void check(Predicate<List<Integer>> isCore) {
        ObservedCluster cluster = view.cluster();
        try {
            for (int node : cluster.nodes()) {
                KvServer server = cluster.server(node);
                if (server != null && server.node().applied() > 0) {
                    checkBackup(node, server);
                }
            }
            List<Integer> majority = majority(isCore);
            if (!cluster.isDamaged() && !majority.isEmpty()) {
                checkNewCluster(majority);
            }
        } catch (IOException | IllegalStateException e) {
            view.report("NewCluster", 0, "cannot restore a cluster from the current state: " + e.getMessage());
        }
    }

    private void checkBackup(int node, KvServer server) throws IOException {
        KvState state = read(server);
        view.require(
                state.digest() == machines.model().digest(state.applied())
                        && machines.model().holds(state.map(), state.applied()),
                "Backup",
                node,
                "the backup up to entry %s differs from the model's state at that entry",
                state.applied());
        checkRestored("Backup", node, state);
    }

    private static KvState read(KvServer server) throws IOException {
        try {
            return KvState.read(server.snapshot().iterator());
        } catch (CodecException e) {
            throw new IOException("a backup cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns a minimal set of nodes that satisfies {@code isCore}, or an empty list if too many disks are lost. */
    private List<Integer> majority(Predicate<List<Integer>> isCore) {
        List<Integer> left = new ArrayList<>(view.cluster().nodes().stream()
                .filter(node -> !view.cluster().isLost(node))
                .toList());
        if (!isCore.test(left)) {
            return List.of();
        }
        for (int node : List.copyOf(left)) {
            left.remove((Integer) node);
            if (!isCore.test(left)) {
                left.add(node);
            }
        }
        return left;
    }

    /** Returns a backup of the node, or null if the node is down or has applied nothing. */
    @Nullable
    KvState backup(int node) throws IOException {
        KvServer server = view.cluster().server(node);
        return server == null || server.node().applied() == 0 ? null : read(server);
    }

    /** Returns the initial state of a cluster that is restored from the backup. */
    Beginning with(KvState backup) {
        ModelMachine now = machines.model();
        EntryId last = view.committedLog().get(backup.applied()).id();
        return new Beginning(last, backup, now.upTo(last.index()), now.changedSince(last.index()));
    }

    /**
     * Returns the initial state of a cluster that starts from the most up-to-date disk of a majority. Returns null if
     * there is no such majority or the disk is empty.
     */
    @Nullable
    Beginning withBestDisk(Predicate<List<Integer>> isCore) throws IOException {
        int best = best(majority(isCore));
        Image image = best == 0 ? null : view.image(best);
        if (image == null
                || view.cluster().isDamaged()
                || image.last().index() < view.committedLog().last()) {
            return null;
        }
        long last = image.last().index();
        KvState state = NewCluster.state(view.cluster().durableDisk(best), image, last, sessionsMax);
        ModelMachine model = machines.model().upTo(view.committedLog().last());
        image.entries().stream()
                .filter(entry -> entry.index() > model.applied())
                .toList()
                .forEach(model::apply);
        return state.applied() == 0 ? null : new Beginning(image.last(), state, model, ImmutableMap.of());
    }

    /** Returns the node whose disk has the highest last entry, or zero if no disk has an entry. */
    private int best(List<Integer> nodes) {
        int best = 0;
        EntryId last = EntryId.ZERO;
        for (int node : nodes) {
            Image image = view.image(node);
            if (image != null && image.last().compareTo(last) > 0) {
                last = image.last();
                best = node;
            }
        }
        return best;
    }

    private void checkNewCluster(List<Integer> majority) throws IOException {
        int best = best(majority);
        Image newest = best == 0 ? null : view.image(best);
        long committed = view.committedLog().last();
        if (newest == null || committed == 0) {
            return;
        }
        view.require(
                newest.last().index() >= committed,
                "NewCluster",
                best,
                "has the most up-to-date log among %s, which ends at %s, but index %s is committed",
                majority,
                newest.last(),
                committed);
        if (view.isViolated()) {
            return;
        }
        BridgedDisk disk = view.cluster().durableDisk(best);
        long known = Math.max(committed, newest.snapshot().index());
        KvState state = NewCluster.state(disk, newest, known, sessionsMax);
        boolean isKnown = known <= machines.model().applied();
        view.require(
                state.applied() == known
                        && (!isKnown || state.digest() == machines.model().digest(known)),
                "NewCluster",
                best,
                "a new cluster started from its disk would lack some of the %s committed entries",
                committed);
        checkRestored(
                "NewCluster", best, NewCluster.state(disk, newest, newest.last().index(), sessionsMax));
    }

    /** Restores the state to an empty disk, and checks that reading it back yields the same state. */
    private void checkRestored(String oracle, int node, KvState state) throws IOException {
        SimDisk empty = view.cluster().disk(node).fork();
        empty.replace();
        BridgedDisk disk = new BridgedDisk(empty);
        NodeId one = NodeId.of(1);
        Snapshot beginning = new Snapshot(
                NewCluster.beginning(new EntryId(1, state.applied())),
                Configuration.of(1),
                AddressBook.of(one, new Contact("one", 0)));
        NewCluster.format(disk, new Identity(CLUSTER_ID, one, 1), beginning, state);
        Image image = Recovered.inspect(disk);
        KvState back = NewCluster.state(disk, image, image.last().index(), sessionsMax);
        view.require(
                Iterators.elementsEqual(
                        back.pieces(), state.movedTo(beginning.index()).pieces()),
                oracle,
                node,
                "the state restored at entry %s differs when it is read back",
                state.applied());
    }
}
