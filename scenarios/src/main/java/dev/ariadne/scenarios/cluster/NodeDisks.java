package dev.ariadne.scenarios.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Formats, replaces, copies and rolls back the disks of a {@link KvCluster}, as its operator would. */
public final class NodeDisks {
    private final KvCluster cluster;
    private final Supervisor supervisor;

    /** The incarnation of each node's disk, starting at 1. */
    private final Map<Integer, Long> incarnations = new TreeMap<>();

    private final Set<Integer> lost = new TreeSet<>();

    /** The latest copy of each node's disk. */
    private final Map<Integer, DiskCopy> copies = new TreeMap<>();

    /** The nodes that run on a disk copy, each with the action to run if the node rejects the copy. */
    private final Map<Integer, Runnable> onCopies = new TreeMap<>();

    NodeDisks(KvCluster cluster, Supervisor supervisor, List<Integer> nodes) {
        this.cluster = cluster;
        this.supervisor = supervisor;
        nodes.forEach(node -> incarnations.put(node, 1L));
    }

    long incarnation(int node) {
        Long incarnation = incarnations.get(node);
        checkArgument(incarnation != null, "there is no node %s", node);
        return incarnation;
    }

    void format(SimProcess process, AddressBook first) {
        try {
            Bootstrap.format(new BridgedDisk(process.disk()), cluster.identity(process.id()), first);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void restore(SimProcess process, Snapshot beginning, KvState state) {
        try {
            NewCluster.format(new BridgedDisk(process.disk()), cluster.identity(process.id()), beginning, state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a node with a new incarnation, which starts with an empty disk and waits to be added. */
    public void replace(int node) {
        lost.remove(node);
        onCopies.remove(node);
        supervisor.crash(node, Crash.PROCESS_KILL);
        cluster.listener().wiping(node);
        wipe(node);
        format(supervisor.process(node), AddressBook.EMPTY);
        supervisor.start(node);
    }

    /**
     * Simulates the permanent loss of a node that is a member or is about to become one. A new incarnation, which the
     * cluster rejects, takes the node's place.
     */
    public void lose(int node) {
        replace(node);
        lost.add(node);
    }

    /** Saves a copy of the node's disk. */
    public void copyDisk(int node) {
        copies.put(
                node,
                new DiskCopy(
                        cluster.disk(node), incarnation(node), cluster.world().now()));
    }

    /** Returns whether there is a saved copy of the node's current disk incarnation. */
    public boolean hasCopy(int node) {
        DiskCopy copy = copies.get(node);
        return copy != null && copy.incarnation() == incarnation(node);
    }

    /**
     * Restarts the node on the saved copy of its disk. The node loses all votes that it cast and all entries that it
     * acknowledged after the copy was made.
     *
     * @param refused runs shortly afterwards if the node detects the rollback and stops
     */
    public void putBack(int node, Runnable refused) {
        DiskCopy copy = copies.get(node);
        checkArgument(copy != null && hasCopy(node), "there is no copy of the disk of node %s", node);
        supervisor.crash(node, Crash.PROCESS_KILL);
        cluster.listener().puttingBack(node);
        copy.replace(cluster.disk(node));
        onCopies.put(node, refused);
        supervisor.start(node);
    }

    /** Gives every node an unformatted disk with a new incarnation, and discards all copies. */
    void wipeAll() {
        lost.clear();
        copies.clear();
        onCopies.clear();
        cluster.nodes().forEach(this::wipe);
    }

    private void wipe(int node) {
        cluster.disk(node).replace();
        incarnations.put(node, incarnation(node) + 1);
    }

    boolean wasLost(int node) {
        return lost.contains(node);
    }

    boolean hasCopies() {
        return !copies.isEmpty();
    }

    boolean runsOnCopy(int node) {
        return onCopies.containsKey(node);
    }

    /** Records that a node has rejected its disk. Returns the action of {@link #putBack} if the disk was a copy. */
    @Nullable
    Runnable rejected(int node) {
        return onCopies.remove(node);
    }
}
