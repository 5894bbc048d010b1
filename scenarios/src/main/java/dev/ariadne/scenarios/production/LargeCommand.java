package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.List;

/**
 * Writes one value that occupies the narrow links between all nodes for longer than an election timeout. The write must succeed, and the leader must
 * stay. The transfer is shorter than the 5 s after which a request fails.
 */
final class LargeCommand implements Situation {
    private static final int KIB_MAX = KvOperation.VALUE_BYTES_MAX >> 10;
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final int kibPerSecond;
    private final int kib;

    LargeCommand(Parameters parameters) {
        kibPerSecond = parameters.number("kib-per-second", 200, 600);
        kib = parameters.number("kib", 3 * kibPerSecond / 2, Math.min(KIB_MAX, 7 * kibPerSecond / 2));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return Overlap.ABSENT_FOLLOWER;
    }

    @Override
    public void perform(Deployment cluster) {
        cluster.degradeLinks(cluster.members, Deployment.bandwidth(kibPerSecond), Deployment.STEP_MAX.multipliedBy(2));
        ServiceLevel level = ServiceLevel.whenHealthy(cluster);
        String cause = "a value of " + kib + " KiB on links with " + kibPerSecond + " KiB/s";
        cluster.record("writes " + cause);
        String name = cluster.ballast.reserve(kib);
        // A forwarded value crosses two links, one after the other.
        boolean isForwarded = cluster.forwardsWrites && kib <= 2 * kibPerSecond;
        long start = cluster.now();
        Response response = cluster.send(
                isForwarded ? cluster.anyFollower() : cluster.leader(), "PUT", Ballast.path(name), Ballast.value(name));
        cluster.reached(Condition.LONG_COMMAND, cluster.since(start).compareTo(ELECTION_TIMEOUT) > 0);
        cluster.reached(Condition.LONG_COMMAND_FORWARDED, isForwarded);
        ServiceLevel.whenHealthy(cluster);
        level.checkElections(0, cause);
        cluster.check("Liveness", response.status() == 204, () -> "the write of " + cause + " got " + response);
        cluster.restoreLinks(cluster.members);
    }
}
