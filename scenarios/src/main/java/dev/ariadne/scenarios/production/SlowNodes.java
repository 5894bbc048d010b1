package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the disks, links or processors of some nodes slow, but keeps them below the timeouts that would reveal a failure. A slow minority must not
 * halve the throughput for long, and a cluster that is slow everywhere must keep its leader.
 */
final class SlowNodes implements Situation {
    /** Long enough to exceed the bound on the throughput. */
    private static final Duration DURATION = Duration.ofSeconds(13);

    private static final long MILLI = 1_000_000;

    /** The time for which a process runs between two pauses. */
    private static final long BETWEEN_PAUSES_NANOS = 100 * MILLI;

    /** A minority has as many followers as it can in addition to the named node. */
    private enum Nodes {
        LEADER,
        FOLLOWER,
        ALL
    }

    private enum Part {
        /** Each sync takes longer. The disk timeout is 5 s. */
        DISK,
        /** A round trip to another node takes longer. The shortest election timeout is 1 s. */
        LINK,
        /** Only the packets to the node take longer, so its requests are current but their responses are old. */
        INCOMING_LINK,
        /** The process runs only briefly between pauses, as under memory pressure. */
        PAUSES,
        /** The process needs longer for every hundred events, such as packets and timers. */
        CPU
    }

    private final Nodes nodes;
    private final Part part;
    private final int millis;

    SlowNodes(Parameters parameters) {
        nodes = parameters.choice("nodes", Nodes.class);
        part = parameters.choice(
                "part", List.of(Part.DISK, Part.DISK, Part.LINK, Part.INCOMING_LINK, Part.PAUSES, Part.CPU));
        millis = switch (part) {
            case DISK -> parameters.number("millis", 150, 4_800);
            case LINK, INCOMING_LINK, PAUSES ->
                parameters.number("millis", 150, part == Part.INCOMING_LINK && nodes == Nodes.ALL ? 400 : 800);
            case CPU -> parameters.number("millis", 100, nodes == Nodes.ALL ? 500 : 2_000);
        };
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        List<Server> slow = choose(cluster);
        String cause = "slow " + Parameters.word(part) + " (" + millis + " ms) on "
                + slow.stream().map(Server::machine).toList();
        cluster.record(cause);
        cluster.load.focusOn(slow.get(0).machine().id());
        cluster.load.use(part == Part.INCOMING_LINK ? Load.Intensity.MANY_READERS : Load.Intensity.LIGHT);
        slowDown(cluster, slow);
        cluster.sim.runFor(DURATION);
        if (nodes == Nodes.ALL) {
            // The slowness may reach the leader first, so one change of the leader is reasonable.
            level.checkElections(1, cause);
            cluster.handovers.compare(
                    cluster, level.start(), new HandoverComparison.Service(level.lostTime(), Duration.ZERO));
            cluster.reached(Condition.SLOW_CLUSTER, true);
            cluster.reached(Condition.SLOW_CLUSTER_HALVED, level.halvedSeconds() > 0);
        } else {
            level.checkThroughput(cause);
            cluster.reached(nodes == Nodes.LEADER ? Condition.SICK_LEADER : Condition.SICK_FOLLOWER, true);
            cluster.reached(Condition.SICK_LEADER_REPLACED, nodes == Nodes.LEADER && level.elections() > 0);
        }
    }

    private List<Server> choose(Deployment cluster) {
        Server first = nodes == Nodes.LEADER ? cluster.leader() : cluster.anyFollower();
        List<Server> all = new ArrayList<>(cluster.followers());
        all.add(cluster.leader());
        all.remove(first);
        all.add(0, first);
        return nodes == Nodes.ALL ? all : all.subList(0, Math.max(1, all.size() - cluster.members.size() / 2 - 1));
    }

    private void slowDown(Deployment cluster, List<Server> slow) {
        long nanos = millis * MILLI;
        List<Integer> machines = Deployment.machinesOf(slow);
        switch (part) {
            case DISK -> {
                for (Server node : slow) {
                    cluster.counts.add(Count.FAULTS, 1);
                    cluster.diskOf(node).delaySyncs(cluster.now(), cluster.now() + DURATION.toNanos(), nanos);
                }
            }
            case LINK -> cluster.degradeLinks(slow, Deployment.latency(nanos / 2), DURATION);
            case INCOMING_LINK ->
                cluster.linksOf(slow).stream()
                        .filter(link -> machines.contains(link.to()))
                        .forEach(link -> cluster.inject(new Fault.BadLink(
                                link.from(), link.to(), Deployment.latency(nanos), DURATION.toNanos())));
            case CPU ->
                machines.forEach(
                        machine -> cluster.inject(new Fault.SlowCpu(machine, 1, nanos / 100, DURATION.toNanos())));
            case PAUSES -> {
                for (long delay = 0; delay + nanos < DURATION.toNanos(); delay += nanos + BETWEEN_PAUSES_NANOS) {
                    cluster.sim.after(
                            Duration.ofNanos(delay),
                            () -> machines.forEach(machine -> cluster.inject(new Fault.Pause(machine, nanos))));
                }
            }
        }
    }
}
