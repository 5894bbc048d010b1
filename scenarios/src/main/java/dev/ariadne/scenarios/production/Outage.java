package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/** Keeps a part of the cluster out of service until every node must have noticed it, and checks the signals of all nodes. */
final class Outage implements Situation {
    private static final Duration DISK_TIMEOUT = Duration.ofSeconds(5);

    private enum Problem {
        CUT_OFF,
        /** The nodes can send, but receive nothing from other nodes. */
        DEAF,
        PAUSED,
        DISK_HUNG
    }

    private final Victims victims;
    private final Problem problem;

    Outage(Parameters parameters) {
        victims = parameters.choice("nodes", List.of(Victims.LEADER, Victims.FOLLOWER, Victims.FOLLOWERS));
        problem = parameters.choice("problem", Problem.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of(Overlap.RESETS);
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        List<Server> nodes = victims.in(cluster);
        List<Integer> machines = Deployment.machinesOf(nodes);
        Duration noticed = (problem == Problem.DISK_HUNG ? DISK_TIMEOUT : Signals.NOTICE_MAX).plusMillis(500);
        long nanos = noticed.plusSeconds(1).toNanos();
        Monitor.visitAll(cluster);
        long start = cluster.now();
        switch (problem) {
            case CUT_OFF, DEAF ->
                cluster.inject(new Fault.Cut(
                        cluster.linksOf(nodes).stream()
                                .filter(link -> problem == Problem.CUT_OFF || machines.contains(link.to()))
                                .toList(),
                        nanos));
            case PAUSED -> machines.forEach(machine -> cluster.inject(new Fault.Pause(machine, nanos)));
            case DISK_HUNG -> machines.forEach(machine -> cluster.inject(new Fault.StallDisk(machine, nanos)));
        }
        cluster.sim.runFor(noticed);
        if (problem == Problem.DISK_HUNG) {
            Server node = nodes.get(0);
            cluster.signals.expectProblem(node, "disk hung", start, ReportedState::diskHung);
            cluster.signals.expect(
                    node,
                    "show 'disk hung' in /health",
                    () -> cluster.get(node, "/health").status() == 503);
        }
        Monitor.visitAll(cluster);
        cluster.runUntil(start + nanos);
        ServiceLevel.whenHealthy(cluster);
        if (victims == Victims.FOLLOWER) {
            level.checkElections(0, "the outage of the follower " + nodes.get(0).machine());
        }
    }
}
