package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.NetworkCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The faults that are active when the fault phase ends. They become permanent for the nodes that are not healed. */
final class RemainingFaults {
    /** Matches the plan line of a fault that affects one node for some time. */
    private static final Pattern NODE_FAULT = Pattern.compile("(\\S+) node=(\\d+)(.*) for=(\\d+)");

    private record Active(int node, Fault fault, String text) {}

    private final KvCluster cluster;
    private final List<Active> active = new ArrayList<>();

    /** The number of disturbed messages on each link when the fault phase ended. */
    private final Map<Integer, Long> disturbedBefore = new TreeMap<>();

    RemainingFaults(KvCluster cluster, List<TimedFault> planned) {
        this.cluster = cluster;
        for (TimedFault timed : planned) {
            long age = cluster.world().now() - timed.at();
            Matcher line = NODE_FAULT.matcher(PlanText.write(timed.fault()));
            if (line.matches() && age >= 0 && age < Long.parseLong(line.group(4))) {
                active.add(new Active(Integer.parseInt(line.group(2)), timed.fault(), line.group(1) + line.group(3)));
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
                .map(Active::text)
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
