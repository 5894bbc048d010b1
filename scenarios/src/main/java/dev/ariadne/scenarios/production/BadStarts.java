package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Stops a member, and starts it with one unusable directory after another. Each start must fail with the reason. The member must then work with its
 * own directory again.
 */
final class BadStarts implements Situation {
    private static final String DIRECTORY = "/unusable";

    /** The node records its commit index within this time. */
    private static final Duration AGE = Duration.ofSeconds(1);

    private final Victims victim;

    BadStarts(Parameters parameters) {
        victim = parameters.choice("node", List.of(Victims.LEADER, Victims.FOLLOWER));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? List.of(Overlap.FOLLOWER_DOWN) : List.of();
    }

    @Override
    public void perform(Deployment cluster) {

        ServiceLevel.whenHealthy(cluster);
        Server node = victim.in(cluster).get(0);
        DirectoryCopy old = DirectoryCopy.of(node);
        cluster.sim.runFor(AGE);
        // These entries follow each other in the log, so a wrong bit in the first one cannot be a torn write.
        String marker = "logged at " + cluster.now();
        for (String value : List.of(marker, "next", "last")) {
            long revision = cluster.write("logged", Bytes.utf8(value)).revision();
            cluster.await(() -> cluster.hasApplied(node, revision), () -> node.machine() + " does not catch up");
        }
        cluster.stop(node);
        DirectoryCopy own = DirectoryCopy.of(node);
        if (cluster.runsStore) {
            cluster.runCommand(node, "wal", "verify", node.directory());
            cluster.runCommand(node, "wal", "dump", node.directory());
        }

        own.newest(DirectoryCopy.SNAPSHOT).ifPresent(snapshot -> {
            reject(
                    cluster,
                    node,
                    own.with(snapshot, bytes -> DirectoryCopy.flip(bytes, cluster.draws.nextInt(bytes.length))),
                    "a corrupt snapshot",
                    snapshot);
            reject(
                    cluster,
                    node,
                    own.with(snapshot, bytes -> Arrays.copyOf(bytes, cluster.draws.nextInt(bytes.length))),
                    "a truncated snapshot",
                    snapshot);
        });
        String segment = own.newest(DirectoryCopy.LOG).orElseThrow();
        int position =
                new String(node.machine().readBytes(node.directory() + "/" + segment), ISO_8859_1).indexOf(marker);
        if (position >= 0) {
            reject(
                    cluster,
                    node,
                    own.with(segment, bytes -> DirectoryCopy.flip(bytes, position)),
                    "a corrupt log",
                    segment);
            cluster.check(
                    "FailStop",
                    !cluster.runsStore || cluster.exitStatusOf(node, "wal", "verify", DIRECTORY) == 1,
                    () -> "'wal verify' does not report a corrupt log");
        }
        reject(cluster, node, own.without(DirectoryCopy.LOG), "no log", DIRECTORY);
        reject(cluster, node, old, "an old copy of its directory", "back in time|lacks the last records");
        reject(
                cluster,
                node,
                DirectoryCopy.of(cluster.any(cluster.others(node))),
                "another node's directory",
                "belongs to node");

        node.machine().delete(DIRECTORY);
        node.machine().write(DIRECTORY, "");
        start(cluster, node, "a file in place of its directory", DIRECTORY);

        node.machine().environment("ARIADNE_DATA", node.directory());
        cluster.start(node, Membership.VOTER);
    }

    private static void reject(Deployment cluster, Server node, DirectoryCopy files, String cause, String reason) {
        node.machine().delete(DIRECTORY);
        files.writeTo(node, DIRECTORY);
        start(cluster, node, cause, reason);
    }

    private static void start(Deployment cluster, Server node, String cause, String reason) {
        long start = cluster.now();
        node.machine().environment("ARIADNE_DATA", DIRECTORY);
        cluster.start(node, Membership.DISABLED);
        cluster.expectFailure(node, start, cause, reason);
    }
}
