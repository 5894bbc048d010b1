package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/**
 * Lets a follower miss a large amount of data, and brings it back on a narrow link while the load continues. It must catch up in three times the
 * time that the link needs for the data. The knob {@code snapshot-entries} decides whether it needs a snapshot or only the log.
 */
final class CatchUp implements Situation {
    private static final int LINK_TIMES_MAX = 3;

    /** The largest threshold for which the situation waits until the leader has compacted its log. */
    private static final int COMPACTION_ENTRIES_MAX = 200;

    private enum Follower {
        RESTARTED,
        RECONNECTED,
        REPLACED
    }

    /** A fault in the middle of the transfer. The transfer may then start again, and so does the time for it. */
    private enum Interruption {
        NONE,
        RESET,
        FOLLOWER_CRASH,
        LEADER_CRASH
    }

    private final Follower follower;
    private final Interruption interruption;
    private final int kibPerSecond;
    private final int kib;

    CatchUp(Parameters parameters) {
        follower = parameters.choice("follower", Follower.class);
        interruption = parameters.choice(
                "interruption",
                List.of(
                        Interruption.NONE,
                        Interruption.NONE,
                        Interruption.NONE,
                        Interruption.RESET,
                        Interruption.FOLLOWER_CRASH,
                        Interruption.LEADER_CRASH));
        kibPerSecond = parameters.number("kib-per-second", 200, 1_400);
        kib = parameters.number("kib", 5 * kibPerSecond / 2, Math.min(4_096, 7 * kibPerSecond));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode && interruption != Interruption.LEADER_CRASH ? List.of(Overlap.FOLLOWER_DOWN) : List.of();
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        Server late = cluster.anyFollower();
        leave(cluster, late);
        long missedFrom = cluster.load.newestRevision();
        cluster.ballast.fillTo(kib);
        long filled = cluster.ballast.lastRevision();
        int entries = cluster.settings.snapshotEntries();
        long missedUntil = Math.max(filled, entries <= COMPACTION_ENTRIES_MAX ? missedFrom + 2L * entries : 0);
        cluster.await(() -> cluster.load.newestRevision() > missedUntil, () -> "the load has stopped");

        Duration needed = Duration.ofSeconds(cluster.ballast.kib()).dividedBy(kibPerSecond);
        cluster.degradeLinks(
                List.of(late),
                Deployment.bandwidth(kibPerSecond),
                needed.multipliedBy(2L * LINK_TIMES_MAX).plus(Deployment.STEP_MAX));
        long snapshots = cluster.counts.get(Count.SNAPSHOTS_INSTALLED);
        bringBack(cluster, late);
        if (interruption != Interruption.NONE) {
            cluster.sim.runFor(needed.dividedBy(2));
            interrupt(cluster, late);
        }
        long revisionAtStart = cluster.load.newestRevision();
        awaitCatchUp(cluster, late, needed);
        level.checkThroughput("the catch-up of " + late.machine());
        cluster.ballast.check(late);

        boolean usedSnapshot = cluster.counts.get(Count.SNAPSHOTS_INSTALLED) > snapshots;
        cluster.reached(usedSnapshot ? Condition.CAUGHT_UP_FROM_SNAPSHOT : Condition.CAUGHT_UP_FROM_LOG, true);
        cluster.reached(
                Condition.SNAPSHOT_OUTDATED,
                usedSnapshot && cluster.load.newestRevision() > revisionAtStart + 2L * entries);
        cluster.reached(Condition.CATCH_UP_INTERRUPTED, interruption != Interruption.NONE);
        if (follower == Follower.REPLACED) {
            cluster.recipes.awaitPromotion(late);
        }
        cluster.restoreLinks(List.of(late));
    }

    private void leave(Deployment cluster, Server late) {
        switch (follower) {
            case RESTARTED -> cluster.kill(late);
            case RECONNECTED -> cluster.disconnect(late);
            case REPLACED -> {
                cluster.kill(late);
                cluster.recipes.remove(late);
            }
        }
    }

    private void bringBack(Deployment cluster, Server late) {
        switch (follower) {
            case RESTARTED -> cluster.start(late, Membership.VOTER);
            case RECONNECTED -> cluster.reconnect(late);
            case REPLACED -> {
                cluster.recipes.add(late, cluster.recipes.newId());
                cluster.start(late, Membership.JOINING);
            }
        }
    }

    /** Injects the interruption, and waits until the follower and a leader are running again. */
    private void interrupt(Deployment cluster, Server late) {
        Server leader = cluster.leader();
        long elections = cluster.elections();
        Server crashed = interruption == Interruption.LEADER_CRASH ? leader : late;
        cluster.inject(
                interruption == Interruption.RESET
                        ? new Fault.Reset(leader.machine().id(), late.machine().id())
                        : new Fault.Crash(
                                crashed.machine().id(), Crash.POWER_FAILURE, Deployment.RETRY_PAUSE.toNanos()));
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        cluster.await(() -> crashed != leader || cluster.elections() > elections, () -> "no new leader is elected");
    }

    /** Waits until the follower has applied the writes that were acknowledged before the previous query. */
    private static void awaitCatchUp(Deployment cluster, Server late, Duration needed) {
        long start = cluster.now();
        long revision;
        do {
            cluster.check(
                    "CatchUp",
                    cluster.since(start).compareTo(needed.multipliedBy(LINK_TIMES_MAX)) < 0,
                    () -> late.machine() + " has not caught up after "
                            + cluster.since(start).toMillis() + " ms, although its link needs only " + needed.toMillis()
                            + " ms for the data");
            revision = cluster.load.newestRevision();
            cluster.sim.runFor(Deployment.RETRY_PAUSE);
        } while (!cluster.hasApplied(late, revision));
        cluster.record(late.machine() + " has caught up in "
                + cluster.since(start).toMillis() + " ms; its link needs " + needed.toMillis() + " ms");
    }
}
