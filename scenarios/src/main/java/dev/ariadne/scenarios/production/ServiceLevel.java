package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.PacedWriter;
import dev.ariadne.scenarios.machines.store.Throughput;
import java.time.Duration;

/** Compares the service of a cluster during a situation with the service of the same cluster just before it. */
final class ServiceLevel {
    /** The longest time for which a planned change of the leader may stop the writes. */
    private static final Duration HANDOVER_MAX = Duration.ofMillis(300);

    private final Deployment cluster;
    private final Throughput throughput;
    private final long start;
    private final long elections;
    private final int usualPerSecond;

    private ServiceLevel(Deployment cluster) {
        this.cluster = cluster;
        throughput = cluster.load.throughput();
        start = cluster.now();
        elections = cluster.elections();
        // The last second may include the additional writers of the previous situation.
        usualPerSecond = Math.min(throughput.perSecond(start), cluster.load.writesPerSecond());
    }

    /** Waits until every unimpaired member is up to date and the cluster has served nearly the whole load for a second, and starts to measure. */
    static ServiceLevel whenHealthy(Deployment cluster) {
        cluster.interference.awaitLeaderFault();
        long from = cluster.now();
        Throughput throughput = cluster.load.throughput();
        int offered = cluster.load.writesPerSecond();
        do {
            long revision = cluster.load.newestRevision();
            for (Server member : cluster.unimpaired()) {
                cluster.await(
                        () -> cluster.hasApplied(member, revision), () -> member.machine() + " does not catch up");
            }
            cluster.check(
                    "Throughput",
                    throughput.halvedSeconds(from, cluster.now(), offered) <= PacedWriter.HALVED_MAX.toSeconds()
                            && cluster.since(from).compareTo(Deployment.STEP_MAX) < 0,
                    () -> "the cluster has no fault, but " + throughput.describe(from, cluster.now(), offered));
            cluster.sim.runFor(Deployment.RETRY_PAUSE);
        } while (10 * throughput.perSecond(cluster.now()) < 9 * offered);
        return new ServiceLevel(cluster);
    }

    /** Returns the number of leaders that have been elected since the start. */
    long elections() {
        return cluster.elections() - elections;
    }

    long start() {
        return start;
    }

    /** Returns the length of a complete outage that would have cost as many writes as have been missed since the start. */
    Duration lostTime() {
        long missed = 0;
        for (long second = 1; second <= cluster.since(start).toSeconds(); second++) {
            missed += usualPerSecond
                    - throughput.perSecond(start + Duration.ofSeconds(second).toNanos());
        }
        return Duration.ofSeconds(missed).dividedBy(usualPerSecond);
    }

    long halvedSeconds() {
        return throughput.halvedSeconds(start, cluster.now(), usualPerSecond);
    }

    /** Checks the guarantee for a sick minority. */
    void checkThroughput(String cause) {
        cluster.reached(Condition.THROUGHPUT_HALVED, halvedSeconds() > 0);
        cluster.check(
                "Throughput",
                halvedSeconds() <= PacedWriter.HALVED_MAX.toSeconds(),
                () -> cause + " halved the throughput for more than " + PacedWriter.HALVED_MAX.toSeconds() + " s: "
                        + throughput.describe(start, cluster.now(), usualPerSecond));
    }

    /** Checks the guarantee for a planned change of the leader. */
    void checkHandover(String cause) {
        Duration gap = throughput.longestGap(start, cluster.now());
        cluster.check(
                "PlannedHandover",
                gap.compareTo(HANDOVER_MAX) <= 0,
                () -> cause + " stopped the writes for " + gap.toMillis() + " ms");
    }

    void checkElections(int allowed, String cause) {
        cluster.check(
                "StableLeader", elections() <= allowed, () -> cause + " changed the leader " + elections() + " times");
    }
}
