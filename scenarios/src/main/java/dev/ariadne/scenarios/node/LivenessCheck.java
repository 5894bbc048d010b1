package dev.ariadne.scenarios.node;

import com.google.common.collect.Sets;
import dev.ariadne.scenarios.machines.store.FaultTimeline;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.oracle.ReplicaTrace;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.PlanText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks throughout a run that the cluster is available whenever it can be. The check only observes, so faulty nodes stay connected.
 *
 * <p>If a majority of the nodes and the links between them have had no fault for {@link #BOUND}, a write must have succeeded in that time. If a node
 * and all of its links have had no fault in that time either, a write through that node must have succeeded too.
 */
final class LivenessCheck {
    /** Allows 5 s to detect a hung disk, 4 s for an election with a split vote, and 3 s for a probe. */
    static final Duration BOUND = Duration.ofSeconds(12);

    private final Sim sim;
    private final NodeSettings settings;
    private final NodeServers servers;
    private final FaultTimeline faults;
    private final Probe cluster;
    private final Map<Integer, Probe.OfNode> nodes = new TreeMap<>();

    LivenessCheck(Sim sim, NodeSettings settings, NodeServers servers, FaultTimeline faults, ClientMachine clients) {
        this.sim = sim;
        this.settings = settings;
        this.servers = servers;
        this.faults = faults;
        ReplicaTrace replicas = new ReplicaTrace(sim.world().trace(), sim.network()::isBlocked);
        replicas.voters(List.of(settings.machines()));
        cluster = new Probe.OfCluster(sim, clients.newCaller());
        settings.machines()
                .forEach(machine -> nodes.put(machine, new Probe.OfNode(sim, clients.newCaller(), machine, replicas)));
    }

    /** Checks the interval of length {@link #BOUND} that ends now. The run calls this method periodically. */
    void check() {
        long now = sim.world().now();
        long from = now - BOUND.toNanos();
        List<FaultTimeline.Outage> outages = faults.during(from, now).toList();
        // The Java client needs a link to the leader, which may be any node.
        if (cluster.succeededAt() < from
                && outages.stream().noneMatch(outage -> outage.touches(settings.clientMachine()))) {
            failIfMajorityIsHealthy("the Java client could not write", from);
        }
        nodes.forEach((machine, probe) -> {
            if (probe.succeededAt() < from
                    && servers.on(machine).runsSince(from)
                    && outages.stream().noneMatch(outage -> outage.touches(machine))) {
                failIfMajorityIsHealthy("the healthy node " + NodeServers.host(machine) + " served no write", from);
            }
        });
        for (FaultTimeline.Outage outage : outages) {
            if (outage.fault() instanceof Fault.StallDisk stall && now < outage.end()) {
                sim.always(
                        "Readiness",
                        probe(stall.node()).readyAt() < outage.start() + BOUND.toNanos(),
                        () -> describe(NodeServers.host(stall.node()) + " is ready, although its disk has hung for "
                                + BOUND.toSeconds() + " s"));
            }
        }
    }

    private Probe.OfNode probe(int machine) {
        return Objects.requireNonNull(nodes.get(machine));
    }

    private void failIfMajorityIsHealthy(String failure, long from) {
        healthyMajoritySince(from)
                .ifPresent(hosts -> sim.always(
                        "Liveness",
                        false,
                        () -> describe(failure + " for " + BOUND.toSeconds() + " s, although a majority (" + hosts
                                + ") was healthy and connected")));
    }

    /** Returns the hosts of a majority whose nodes and mutual links have had no fault since the given time. */
    Optional<String> healthyMajoritySince(long from) {
        List<FaultTimeline.Outage> outages =
                faults.during(from, sim.world().now()).toList();
        return Sets.combinations(nodes.keySet(), nodes.size() / 2 + 1).stream()
                .filter(group ->
                        group.stream().allMatch(machine -> servers.on(machine).votesSince(from)))
                .filter(group -> outages.stream()
                        .allMatch(outage ->
                                Collections.disjoint(outage.machines(), group) && !outage.affectsLinkWithin(group)))
                .findFirst()
                .map(group -> group.stream().map(NodeServers::host).collect(Collectors.joining(", ")));
    }

    /** Returns whether every probe has succeeded after the given time. */
    boolean allSucceededAfter(long time) {
        return cluster.succeededAt() > time && nodes.values().stream().allMatch(probe -> probe.succeededAt() > time);
    }

    /** Appends the responses that the clients got, and the state of each node, to the message of a violation. */
    String describe(String violation) {
        long now = sim.world().now();
        StringBuilder text =
                new StringBuilder(violation).append("\n  The Java client got: ").append(cluster.responses());
        nodes.forEach((machine, probe) -> {
            NodeServers.Server server = servers.on(machine);
            text.append("\n  ")
                    .append(NodeServers.host(machine))
                    .append(": ")
                    .append(server.isUp() ? probe.state() : "down");
            text.append("\n    its clients got: ").append(probe.responses());
            faults.during(now, now)
                    .filter(outage -> outage.touches(machine))
                    .forEach(outage -> text.append("\n    active fault: ").append(PlanText.write(outage.fault())));
            text.append("\n    last log line: ").append(server.lastLine());
        });
        return text.toString();
    }
}
