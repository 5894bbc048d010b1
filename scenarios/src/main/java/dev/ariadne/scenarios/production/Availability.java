package dev.ariadne.scenarios.production;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.process.SimProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * The oracle for availability: if a client can reach a node that can reach a working quorum, an operation with a sufficient deadline succeeds.
 *
 * <p>The oracle samples the simulator's processes, disks and links, so situations need not declare their faults. A node or link that is only slow
 * still works, and makes the sufficient deadline longer. An operation must succeed in two cases:
 *
 * <ul>
 *   <li>The quorum includes the leader, has worked since {@link #SETTLING} before the failure, and elects no other leader.
 *   <li>The operation has been pending for {@link #FAILOVER} and a sufficient deadline, while the quorum worked and no new fault began.
 * </ul>
 */
final class Availability {
    /** The time in which nodes start, reconnect and catch up after a fault. */
    static final long SETTLING = Duration.ofSeconds(4).toNanos();

    /** Allows 5 s to detect a hung disk, 4 s for an election with a split vote, and 3 s for a client to find a working node. */
    private static final long FAILOVER = Duration.ofSeconds(12).toNanos();

    /** The time in which all healthy nodes learn of a new leader. */
    private static final long ANNOUNCEMENT = Duration.ofSeconds(1).toNanos();

    /** A request can fail because of an election that ends only this much later. */
    private static final Duration ELECTION = Duration.ofSeconds(3);

    /** The sufficient deadline if nothing is slow. It allows for one attempt on a connection that an earlier fault has broken. */
    private static final Duration USUAL_DEADLINE = Duration.ofMillis(2_500);

    /** The time that a client may lose to each unusable node in its list. An attempt takes a second, and a client may return to that node. */
    private static final Duration PER_UNUSABLE_NODE = Duration.ofSeconds(3);

    /** An update may have to open a session. Each of the two entries waits for a sync in progress, for its own sync, and for a compaction. */
    private static final int DELAYS_PER_OPERATION = 6;

    private static final long SYNC_NANOS_MAX = Duration.ofMillis(1_500).toNanos();
    private static final long LATENCY_NANOS_MAX = Duration.ofMillis(150).toNanos();

    /** The latency of a healthy link is below this value, and is part of {@link #USUAL_DEADLINE}. */
    private static final long USUAL_LATENCY_NANOS = Duration.ofMillis(6).toNanos();

    /**
     * The state of the machines in a period.
     *
     * @param running the incarnation of each member's process that runs and that the clients reach
     * @param links the working links between working voters, including one from each such voter to itself
     * @param delay the time that slow disks and links add to one round of replication
     */
    private record State(List<Integer> members, Map<Integer, Integer> running, Set<List<Integer>> links, long delay) {}

    private final Deployment cluster;
    private final List<Integer> clients;

    /** The states, by the time at which they began. */
    private final TreeMap<Long, State> states = new TreeMap<>();

    /** The end of the last fault of each machine that a sample could miss. */
    private final Map<Integer, Long> impairedUntil = new TreeMap<>();

    /** The checks of the failures that only an election can excuse. */
    private final List<Runnable> verdicts = new ArrayList<>();

    private long suspendedUntil;
    private long resetAt = Long.MIN_VALUE;
    private long elections;
    private long electedAt;

    /** @param clients the network endpoints of the clients */
    Availability(Deployment cluster, List<Integer> clients) {
        this.cluster = cluster;
        this.clients = clients;
        states.put(Long.MIN_VALUE, new State(List.of(), Map.of(), Set.of(), 0));
        cluster.sim.nemesis().history().listen(this::begun);
        sampleRepeatedly();
    }

    private void begun(FaultHistory.Begun begun) {
        Fault fault = begun.fault();
        if (fault instanceof Fault.Pause pause) {
            impairedUntil.merge(pause.node(), begun.end(), Math::max);
        } else if (fault instanceof Fault.SlowCpu slow) {
            impairedUntil.merge(slow.node(), begun.end(), Math::max);
        } else if (fault instanceof Fault.Reset) {
            resetAt = begun.time();
        } else if (fault instanceof Fault.BlackHole
                || fault instanceof Fault.StallConnection
                || fault instanceof Fault.LateDelivery
                || fault instanceof Fault.Drift
                || fault instanceof Fault.SkipClock
                || fault instanceof Fault.Stop
                || fault instanceof Fault.StopTarget) {
            suspendedUntil = Math.max(suspendedUntil, begun.end());
        }
        cluster.sim.after(Duration.ZERO, this::sample);
    }

    /** Declares that requests may fail now for a reason that the simulator does not show, such as a change of the members. */
    void suspend() {
        suspendedUntil = Math.max(suspendedUntil, cluster.now());
    }

    boolean wasSuspended(long start) {
        return suspendedUntil >= start - SETTLING;
    }

    private void sampleRepeatedly() {
        sample();
        cluster.sim.after(NodeServers.POLL, this::sampleRepeatedly);
    }

    private void sample() {
        if (elections != cluster.elections()) {
            elections = cluster.elections();
            electedAt = cluster.now();
        }
        Map<Integer, Integer> running = new TreeMap<>();
        List<Integer> voters = new ArrayList<>();
        long syncDelay = 0;
        for (Server node : cluster.members) {
            if (runs(node)) {
                running.put(node.machine().id(), node.incarnation());
                long delay = cluster.diskOf(node).syncDelay().orElse(Long.MAX_VALUE);
                if (delay <= SYNC_NANOS_MAX) {
                    voters.add(node.machine().id());
                    syncDelay = Math.max(syncDelay, delay);
                }
            }
        }
        Set<List<Integer>> links = new LinkedHashSet<>();
        long latency = 0;
        for (List<Integer> link : Lists.cartesianProduct(voters, voters)) {
            long nanos = latency(link.get(0), link.get(1));
            if (nanos <= LATENCY_NANOS_MAX) {
                links.add(List.copyOf(link));
                latency = Math.max(latency, nanos);
            }
        }
        State state = new State(Deployment.machinesOf(cluster.members), running, links, syncDelay + 4 * latency);
        if (!state.equals(states.lastEntry().getValue())) {
            states.put(cluster.now(), state);
        }
    }

    private boolean runs(Server node) {
        int machine = node.machine().id();
        return node.membership() == Membership.VOTER
                && node.isServing()
                && !isExitingAfterDiskError(node)
                && !cluster.signals.isLeaving(node)
                && cluster.sim.supervisor().process(machine).state() == SimProcess.State.UP
                && impairedUntil.getOrDefault(machine, 0L) < cluster.now()
                && clients.stream().allMatch(client -> latency(client, machine) == 0 && latency(machine, client) == 0);
    }

    /** A node must stop after a failed sync. It closes its port shortly before its process ends. */
    private static boolean isExitingAfterDiskError(Server node) {
        return node.lastLine().startsWith("ariadne: the node has failed")
                && node.lastLine().endsWith("(injected)");
    }

    /** Returns the unusual latency of a link, or the largest number if the link is cut, loses packets or is narrow. */
    private long latency(int from, int to) {
        if (from == to) {
            return 0;
        }
        LinkQuality quality = cluster.sim.network().quality(from, to);
        if (cluster.sim.network().isBlocked(from, to)
                || quality.loss() > 0
                || quality.corrupt() > 0
                || quality.bytesPerSecond() > 0) {
            return Long.MAX_VALUE;
        }
        long nanos = quality.latency().nanos(Latency.BELOW_ONE);
        return nanos < USUAL_LATENCY_NANOS ? 0 : nanos;
    }

    private Collection<State> since(long time) {
        return states.tailMap(states.floorKey(time)).values();
    }

    /** Returns the shortest deadline with which an operation that starts at the given time must succeed. */
    Duration sufficientDeadline(long start) {
        return USUAL_DEADLINE.plusNanos(DELAYS_PER_OPERATION
                * since(start - SETTLING).stream().mapToLong(State::delay).max().orElseThrow());
    }

    /** Adds the time for attempts that are lost at unusable nodes, or on connections that are reset. */
    Duration sufficientDeadline(long start, long unusableNodes) {
        return sufficientDeadline(start)
                .plus(PER_UNUSABLE_NODE.multipliedBy(unusableNodes + (resetAt >= start - SETTLING ? 1 : 0)));
    }

    /** Returns a deadline that also suffices if some of the client's nodes or the leader fail soon after the start. */
    Duration failoverDeadline(long start) {
        return sufficientDeadline(start).plusNanos(FAILOVER + SETTLING);
    }

    /** Returns whether a slow disk, a slow link or a reset can have delayed an operation with the given start. */
    boolean wasSlow(long start) {
        return !sufficientDeadline(start, 0).equals(USUAL_DEADLINE);
    }

    /** Returns whether a sufficient deadline now exceeds the time after which a node ends a single request. */
    boolean needsRetries() {
        return USUAL_DEADLINE
                        .plusNanos(DELAYS_PER_OPERATION * states.lastEntry().getValue().delay)
                        .compareTo(Turn.NODE_TIMEOUT)
                > 0;
    }

    /** Returns whether one process on a machine has been able to respond to the clients since the given time. */
    boolean respondsSince(int machine, long time) {
        sample();
        return suspendedUntil < time && runsSince(machine, time - SETTLING);
    }

    private boolean runsSince(int machine, long time) {
        Integer incarnation = states.lastEntry().getValue().running.get(machine);
        return incarnation != null
                && since(time).stream().allMatch(state -> incarnation.equals(state.running.get(machine)));
    }

    /** Returns whether the given machines have been part of one working quorum since the given time. */
    private boolean areInQuorum(List<Integer> machines, long time) {
        State last = states.lastEntry().getValue();
        if (suspendedUntil >= time || since(time).stream().anyMatch(state -> !state.members.equals(last.members))) {
            return false;
        }
        Set<List<Integer>> links = new LinkedHashSet<>(last.links);
        since(time).forEach(state -> links.retainAll(state.links));
        return Sets.powerSet(Sets.filter(last.running.keySet(), machine -> runsSince(machine, time))).stream()
                .filter(group -> 2 * group.size() > last.members.size() && group.containsAll(machines))
                .anyMatch(group -> links.containsAll(Sets.cartesianProduct(group, group)));
    }

    /** Returns whether a machine has been in a settled quorum with the same leader since the given time. */
    boolean followsLeader(int machine, long start) {
        return followsLeader(machine, start, start);
    }

    /** Returns whether an operation with the given start must not time out on a machine. */
    boolean mustServe(int machine, long start) {
        return followsLeader(machine, start, start + USUAL_DEADLINE.toNanos());
    }

    /** @param settledBy the time at which the quorum must have settled; an operation can wait for that, unless it is rejected earlier */
    private boolean followsLeader(int machine, long start, long settledBy) {
        sample();
        OptionalInt leader = cluster.servers.leader();
        return leader.isPresent()
                && electedAt < start - ANNOUNCEMENT - states.lastEntry().getValue().delay
                && areInQuorum(List.of(machine, leader.getAsInt()), settledBy - SETTLING);
    }

    /**
     * Checks an operation that has just ended without a result.
     *
     * @param machines the machines to which the client may have sent it
     */
    void failed(long start, Duration deadline, List<Integer> machines, String description) {
        sample();
        String failure = description + " after " + cluster.since(start).toMillis() + " ms on "
                + machines.stream().map(NodeServers::host).toList() + ", although the client reached a working quorum";
        // An operation that began too early must still succeed if enough of its time was left.
        long latestStart = Math.max(
                start,
                Math.min(cluster.now(), start + deadline.toNanos())
                        - sufficientDeadline(start, machines.size() - 1).toNanos());
        long unusable = machines.stream()
                .filter(machine -> !runsSince(machine, start)
                        || !followsLeader(
                                machine, latestStart, Math.min(cluster.now(), latestStart + USUAL_DEADLINE.toNanos())))
                .count();
        long unchangedSince = Math.max(start, states.lastKey());
        if (cluster.since(unchangedSince).compareTo(sufficientDeadline(start).plusNanos(FAILOVER)) >= 0) {
            cluster.check(
                    "Availability",
                    machines.stream().noneMatch(machine -> areInQuorum(List.of(machine), unchangedSince)),
                    () -> failure);
        } else if (unusable < machines.size() && deadline.compareTo(sufficientDeadline(start, unusable)) >= 0) {
            long before = elections;
            String detail = "at " + cluster.since(0).toMillis() + " ms, " + failure;
            Runnable verdict = () -> cluster.check("Availability", cluster.elections() != before, () -> detail);
            verdicts.add(verdict);
            cluster.sim.after(ELECTION, verdict);
        }
    }

    /** Checks the latest failures at the end of a run, when no election is in progress. */
    void finish() {
        verdicts.forEach(Runnable::run);
    }
}
