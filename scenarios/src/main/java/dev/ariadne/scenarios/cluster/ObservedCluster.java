package dev.ariadne.scenarios.cluster;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of a simulated cluster that the oracles read. Its nodes have the numbers 1 to n. */
public interface ObservedCluster {

    World world();

    Knobs knobs();

    List<Integer> nodes();

    /** Returns the ID that the cluster uses in its files and messages. */
    long clusterId();

    /** Returns the incarnation of the node's disk, starting at 1. */
    long incarnation(int node);

    SimDisk disk(int node);

    /** Returns a copy of the node's disk after a worst-case power failure at this instant. */
    default BridgedDisk durableDisk(int node) {
        return new BridgedDisk(disk(node).durableAt(world().now()));
    }

    /** Returns the node's Raft node, or null while the node is down. */
    @Nullable
    RaftNode raft(int node);

    /** Returns whether the nodes run the key-value store. Otherwise, only the oracles of Raft itself apply. */
    boolean runsStore();

    /** Returns the node's server, or null if the node is down or does not run the store. */
    @Nullable
    KvServer server(int node);

    /** Returns whether a member was lost permanently or never started. */
    boolean isLost(int node);

    /** Returns whether any node's disk has lost durable data. */
    boolean isDamaged();

    /** Returns whether the one-way link between two nodes drops or delays all messages. */
    boolean isBlocked(int from, int to);
}
