package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.machines.store.Response;
import java.util.List;

/**
 * Gives one member of the store a small quota, and fills it. Every leader must enforce that quota, must still accept overwrites and deletes, and must
 * reuse the space of deleted keys.
 */
final class FullStore implements Situation {
    private final Victims victim;
    private final int valueKib;

    FullStore(Parameters parameters) {
        victim = parameters.choice("node", List.of(Victims.LEADER, Victims.FOLLOWER));
        valueKib = parameters.number("value-kib", 150, 400);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return hasSpareNode ? Overlap.ABSENT_FOLLOWER : List.of();
    }

    @Override
    public void perform(Deployment cluster) {

        checkArgument(cluster.runsStore, "only the store has the situation quota");
        ServiceLevel.whenHealthy(cluster);
        cluster.load.use(Load.Intensity.PAUSED);
        cluster.await(cluster.load.checked().workload()::isIdle, () -> "the clients' operations do not end");
        Server small = victim.in(cluster).get(0);
        long quotaMib = ((storedBytes(cluster) + valueKib * 2048L) >> 20) + 1;
        long quota = quotaMib << 20;
        cluster.restart(small, "--quota-mib=" + quotaMib);
        for (Server node : cluster.unimpaired()) {
            cluster.signals.expect(
                    node,
                    "learn the smallest quota",
                    () -> cluster.signals.metrics(node).get("ariadne_store_quota_bytes") == quota);
        }
        long start = cluster.now();
        long before = storedBytes(cluster);
        int keys = 0;
        while (expect(cluster, put(keys), 204, 507).status() == 204) {
            keys++;
            cluster.check(
                    "Quota",
                    keys * 1024L * valueKib <= quota && storedBytes(cluster) <= quota,
                    () -> "the store exceeds its quota");
        }
        long full = storedBytes(cluster);
        cluster.check(
                "Quota",
                keys > 0 && full + (full - before) / keys > quota - 1024,
                () -> "the store rejects " + valueKib + " KiB with " + full + " of " + quota + " bytes in use");
        Server leader = cluster.leader();
        cluster.signals.expect(
                leader, "log that the store is full", () -> leader.log().hasWarned(start, "store is full"));
        cluster.perform(Step.lead(cluster.anyFollower().id()));
        expect(cluster, put(keys).with("absent"), 507);
        expect(cluster, HttpCall.get(path(keys)), 404);
        expect(cluster, put(0), 204);
        expect(cluster, delete(0), 204);
        expect(cluster, put(keys), 204);
        for (int key = 1; key <= keys; key++) {
            expect(cluster, delete(key), 204);
        }
        long after = storedBytes(cluster);
        cluster.check(
                "Quota",
                after == before,
                () -> "the store counted " + before + " bytes before the values were written, and " + after
                        + " after they were deleted");
        cluster.reached(Condition.QUOTA_REACHED, true);
        cluster.restart(small);
    }

    private static long storedBytes(Deployment cluster) {
        return cluster.signals.metrics(cluster.leader()).get("ariadne_store_bytes");
    }

    private static Response expect(Deployment cluster, HttpCall call, Integer... statuses) {
        return cluster.expect("Quota", cluster.any(cluster.unimpaired()), call, statuses);
    }

    private static String path(int key) {
        return "/v1/kv/quota-" + key;
    }

    private HttpCall put(int key) {
        return new HttpCall("PUT", path(key), Ballast.value(LargeValues.name("quota", valueKib << 10)));
    }

    private static HttpCall delete(int key) {
        return new HttpCall("DELETE", path(key), Bytes.EMPTY);
    }
}
