package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.disk.SimDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Leaves too little space for a snapshot, and then lets the log fill the rest. A node must warn while it still works, report the full disk, start
 * on it, and recover by itself when the operator frees space. The knob {@code snapshot-entries} must be small.
 */
final class FillingDisk implements Situation {
    private static final Duration UNTIL_FREED = Duration.ofHours(1);
    private static final int FILLER_BYTES = 96 << 10;

    /** According to the manual, a disk with less free space counts as full. */
    private static final int USABLE_KIB_MIN = 160;

    private enum Restart {
        NONE,
        STOP,
        KILL
    }

    private final Victims victims;
    private final Restart restart;
    private final int kib;
    private final int freeKib;

    FillingDisk(Parameters parameters) {
        victims = parameters.choice("nodes", List.of(Victims.LEADER, Victims.FOLLOWER, Victims.ALL));
        restart = parameters.choice("restart", Restart.class);
        kib = parameters.number("kib", 500, 900);
        freeKib = parameters.number("free-kib", kib / 4, kib / 2);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.RESETS);
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.ballast.fillTo(kib);
        awaitSnapshots(cluster, cluster.members);
        ServiceLevel.whenHealthy(cluster);
        List<Server> nodes = victims.in(cluster);
        long start = cluster.now();
        cluster.record("leaves " + freeKib + " KiB free on " + Deployment.machinesOf(nodes));
        cluster.counts.add(Count.FAULTS, nodes.size());
        nodes.forEach(victim -> cluster.diskOf(victim).fill(start, start + UNTIL_FREED.toNanos(), freeKib * 1024L));
        Map<Server, LongSupplier> freeBytes = new LinkedHashMap<>();
        for (Server victim : nodes) {
            long unavailable = unusedBytes(cluster, victim) - freeKib * 1024L;
            freeBytes.put(victim, () -> unusedBytes(cluster, victim) - unavailable);
        }
        nodes.forEach(victim -> checkEarlyWarning(cluster, victim, start));
        checkAbandonedSnapshot(cluster, nodes.get(0), start);
        Server node = fill(cluster, nodes, start);
        cluster.signals.expectProblem(node, "disk full", start, ReportedState::diskFull);
        // The simulated disks decide which other nodes must report, because their logs may have stopped growing.
        freeBytes.forEach((victim, free) -> cluster.signals.expectProblem(
                victim, "disk full", start, ReportedState::diskFull, () -> free.getAsLong() >= USABLE_KIB_MIN * 1024L));
        cluster.reached(Condition.DISK_FILLED, true);
        if (restart != Restart.NONE) {
            checkRestart(cluster, node);
        }
        cluster.record("frees disk space");
        nodes.forEach(victim -> cluster.diskOf(victim).clear());
        awaitSnapshots(cluster, nodes);
    }

    /** Returns the space that a node's disk would have without the fault. */
    private static long unusedBytes(Deployment cluster, Server node) {
        SimDisk disk = cluster.sim.supervisor().process(node.machine().id()).disk();
        return disk.aside(() -> disk.tree("/").room());
    }

    private void checkEarlyWarning(Deployment cluster, Server node, long start) {
        if (freeKib < cluster.ballast.kib()) {
            cluster.signals.expect(
                    node,
                    "warn of its low disk space",
                    () -> node.log().hasWarned(cluster.truth.of(node).unstarted, "disk space is low"));
            cluster.signals.expect(
                    node,
                    "show its low disk space in its metrics",
                    () -> cluster.signals.metrics(node).get("ariadne_disk_low") == 1);
        }
        boolean wasFullAtOnce = freeKib < USABLE_KIB_MIN;
        cluster.check(
                "Signals",
                wasFullAtOnce
                        || node.log().find(start, "^WARN.*(disk|space|snapshot)").stream()
                                .limit(1)
                                .noneMatch(line -> line.contains("disk full")),
                () -> node.machine() + " gave no warning before its disk was full");
    }

    private static void awaitSnapshots(Deployment cluster, List<Server> nodes) {
        long revision = Math.max(cluster.ballast.lastRevision(), cluster.load.newestRevision());
        for (Server node : nodes) {
            cluster.await(
                    () -> cluster.signals
                            .status(node)
                            .filter(state -> state.snapshot() >= revision)
                            .isPresent(),
                    () -> node.machine() + " takes no snapshot, although its disk has free space");
        }
    }

    private static void checkAbandonedSnapshot(Deployment cluster, Server node, long start) {
        long revision = cluster.load.newestRevision();
        long overdue = revision + 2L * cluster.settings.snapshotEntries();
        cluster.await(() -> cluster.hasApplied(node, overdue) || isFull(cluster, node), () -> "the load has stopped");
        // A snapshot that was in progress may have freed enough space for the later ones.
        if (cluster.signals
                .status(node)
                .filter(state -> state.snapshot() <= revision && state.applied() >= overdue)
                .isPresent()) {
            cluster.signals.expect(
                    node, "log its abandoned snapshot", () -> node.log().hasWarned(start, "snapshot abandoned"));
            cluster.signals.expect(
                    node,
                    "count its abandoned snapshot",
                    () -> cluster.signals.metrics(node).sum("abandoned") > 0);
            cluster.reached(Condition.SNAPSHOT_ABANDONED, true);
        }
    }

    private static boolean isFull(Deployment cluster, Server node) {
        return cluster.signals.status(node).filter(ReportedState::diskFull).isPresent();
    }

    /** Overwrites one key, so that only the log grows, and returns a node whose write has failed. The other logs may then stop growing. */
    private static Server fill(Deployment cluster, List<Server> nodes, long start) {
        Bytes filler = Ballast.value(LargeValues.name("filler", FILLER_BYTES));
        Predicate<Server> hasFailed = node -> node.log().hasWarned(start, "disk full: rejecting writes");
        List<Server> full = new ArrayList<>();
        cluster.await(
                () -> {
                    cluster.send(cluster.leader(), "PUT", "/v1/kv/filler", filler, Deployment.RETRY_PAUSE);
                    nodes.stream()
                            .filter(node -> hasFailed.test(node) && isFull(cluster, node))
                            .forEach(full::add);
                    return !full.isEmpty();
                },
                () -> "none of the machines " + Deployment.machinesOf(nodes) + " reports a full disk");
        return full.get(0);
    }

    private void checkRestart(Deployment cluster, Server node) {
        if (restart == Restart.STOP) {
            cluster.stop(node);
        } else {
            cluster.kill(node);
        }
        long start = cluster.now();
        cluster.start(node, Membership.VOTER);
        cluster.await(
                () -> cluster.hasApplied(node, cluster.ballast.lastRevision()),
                () -> node.machine() + " does not start on its full disk");
        cluster.ballast.check(node);
        cluster.signals.expect(
                node, "warn of its disk after a restart", () -> node.log().hasWarned(start, "disk"));
        cluster.reached(Condition.STARTED_ON_FULL_DISK, true);
    }
}
