package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.process.SimProcess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The real state of the members over time, as the simulator and the clients know it. No value comes from a node's own signals. */
final class Truth {
    /** The latest times at which a member was in each state. */
    static final class Times {
        private int incarnation;

        /** The current process had not started yet. */
        long unstarted;

        /** The process did not run, because it was down or paused. */
        long interrupted;

        /** The process ran, and could have heard a leader that a majority supports. */
        long connected;

        /** The process ran, and another member could have heard it. */
        long audible;
    }

    private final Deployment cluster;
    private final Map<Server, Times> times = new LinkedHashMap<>();

    /** The highest revision that a client had seen at each time. */
    private final TreeMap<Long, Long> acknowledged = new TreeMap<>();

    Truth(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Records the current state. The run calls this method periodically, and before it checks a signal. */
    void sample() {
        long now = cluster.now();
        acknowledged.put(now, cluster.load.newestRevision());
        times.keySet().retainAll(cluster.members);
        for (Server node : cluster.members) {
            Times last = of(node);
            if (!runs(node)) {
                last.interrupted = now;
            }
            if (cluster.members.stream().anyMatch(leader -> reaches(leader, node) && hearsMajority(leader))) {
                last.connected = now;
            }
            if (cluster.others(node).stream().anyMatch(other -> reaches(node, other))) {
                last.audible = now;
            }
        }
    }

    Times of(Server node) {
        Times last = times.computeIfAbsent(node, any -> new Times());
        if (last.incarnation != node.incarnation()) {
            last.incarnation = node.incarnation();
            last.unstarted = cluster.now() - NodeServers.POLL.toNanos();
            last.interrupted = cluster.now();
            last.audible = cluster.now();
        }
        return last;
    }

    private boolean hearsMajority(Server leader) {
        return 2
                        * cluster.members.stream()
                                .filter(voter -> reaches(voter, leader))
                                .count()
                > cluster.members.size();
    }

    private boolean reaches(Server from, Server to) {
        return runs(from)
                && runs(to)
                && (from == to
                        || !cluster.sim
                                .network()
                                .isCut(from.machine().id(), to.machine().id()));
    }

    private boolean runs(Server node) {
        return cluster.sim.supervisor().process(node.machine().id()).state() == SimProcess.State.UP;
    }

    /** Returns a revision that was certainly committed at the given time. */
    long acknowledgedAt(long time) {
        Map.Entry<Long, Long> sample = acknowledged.floorEntry(time);
        return sample == null ? 0 : sample.getValue();
    }

    /** Forgets the revisions so far, because a restore has undone some writes. */
    void startOver() {
        acknowledged.clear();
    }
}
