package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.NetworkCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The faults that are active when the fault phase ends. They become permanent for the nodes that are not healed. */
final class RemainingFaults {
    private record Active(int node, Fault fault) {}

    private final KvCluster cluster;
    private final List<Active> active = new ArrayList<>();

    /** The number of disturbed messages on each link when the fault phase ended. */
    private final Map<Integer, Long> disturbedBefore = new TreeMap<>();

    RemainingFaults(KvCluster cluster, List<TimedFault> planned) {
        this.cluster = cluster;
        for (TimedFault timed : planned) {
            long age = cluster.world().now() - timed.at();
            Fault fault = timed.fault();
            Group group = FaultVariants.groupOf(fault);
            boolean keepsRunning = group != Group.CRASH && group != Group.STOP;
            if (keepsRunning && age >= 0 && age < fault.duration().orElse(0)) {
                FaultVariants.nodeOf(fault).ifPresent(node -> active.add(new Active(node, fault)));
            }
        }
        for (int from : cluster.nodes()) {
            peers(from).forEach(to -> disturbedBefore.put(link(from, to), disturbed(from, to)));
        }
    }

    /** Returns whether the node's disk is stalled or has little free space. */
    boolean blocksDisk(int node) {
        return active.stream()
                .anyMatch(it -> it.node() == node
                        && (it.fault() instanceof Fault.StallDisk || it.fault() instanceof Fault.FillDisk));
    }

    /** Returns whether the node has a slow disk, a slow processor or degraded links. */
    boolean slowsDown(int node) {
        return hasDegradedLinks(node)
                || active.stream()
                        .anyMatch(it -> it.node() == node
                                && (it.fault() instanceof Fault.SlowDisk || it.fault() instanceof Fault.SlowCpu));
    }

    /** Returns whether the follower can receive, store and acknowledge the leader's entries. */
    boolean canReplicate(int leader, int follower) {
        return cluster.isUp(follower)
                && !cluster.isLost(follower)
                && !blocksDisk(follower)
                && !dropsMessages(leader, follower)
                && !dropsMessages(follower, leader);
    }

    private boolean hasDegradedLinks(int node) {
        return peers(node).stream()
                .anyMatch(peer -> !cluster.network().quality(node, peer).equals(LinkQuality.GOOD)
                        || !cluster.network().quality(peer, node).equals(LinkQuality.GOOD));
    }

    /** Returns whether the link is cut, or has lost or held back messages since the fault phase ended. */
    private boolean dropsMessages(int from, int to) {
        return cluster.network().isCut(from, to)
                || disturbed(from, to) > disturbedBefore.getOrDefault(link(from, to), 0L);
    }

    /** Describes the faults of a node and of its links. */
    List<String> describe(int node) {
        List<String> texts = new ArrayList<>();
        active.stream()
                .filter(it -> it.node() == node)
                .map(it -> FaultVariants.settingsOf(it.fault()))
                .distinct()
                .forEach(texts::add);
        List<Integer> to =
                peers(node).stream().filter(peer -> dropsMessages(node, peer)).toList();
        List<Integer> from =
                peers(node).stream().filter(peer -> dropsMessages(peer, node)).toList();
        if (!to.isEmpty()) {
            texts.add("loses messages to " + to);
        }
        if (!from.isEmpty()) {
            texts.add("loses messages from " + from);
        }
        if (hasDegradedLinks(node)) {
            texts.add("degraded links");
        }
        return texts;
    }

    private long disturbed(int from, int to) {
        NetworkCounters counters = cluster.network().counters(from, to);
        return counters.lost() + counters.held() + counters.corrupted() + counters.overflowed();
    }

    private List<Integer> peers(int node) {
        return cluster.nodes().stream().filter(peer -> peer != node).toList();
    }

    private static int link(int from, int to) {
        return from * KvCluster.CLIENTS_FROM + to;
    }
}
