package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.oracle.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Loses a cluster, and creates a new one from a backup or from the directory of the only survivor. The new cluster must have every write that was
 * acknowledged before the backup, or that the survivor had applied. A node of the old cluster then returns by mistake.
 */
final class Restore implements Situation {
    private static final String COPY = "/restore/source";
    private static final String BACKUP = "backup";
    private static final String LAST_KEY = "last-saved";

    private enum Source {
        BACKUP,
        SURVIVOR,
        /** The source of an earlier restore, which is now restored under another name. */
        EARLIER
    }

    /**
     * The source of a restore.
     *
     * @param path the argument of the command
     * @param keys the generation of the load's keys whose writes the copy must have
     * @param token a fencing token that the source's cluster issued shortly before it was lost
     * @param lastRevision the revision of the last write that the copy must have
     */
    record Saved(DirectoryCopy files, String path, int keys, int ballastKib, long token, long lastRevision) {}

    private enum Founders {
        /** One node is restored, and the other nodes join it. */
        ONE,
        ALL
    }

    private enum Machines {
        SAME,
        NEW
    }

    private final Source source;
    private final Founders founders;
    private final Machines machines;

    Restore(Parameters parameters) {
        source = parameters.choice("from", List.of(Source.BACKUP, Source.SURVIVOR));
        founders = parameters.choice("founders", Founders.class);
        machines = parameters.choice("machines", Machines.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return Overlap.ANY_FOLLOWER;
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        // The load moves to other keys, so that no write to the saved keys is lost legitimately.
        int savedKeys = cluster.load.useNewKeys();
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        ServiceLevel.whenHealthy(cluster);
        List<Server> old = List.copyOf(cluster.members);
        Server donor = cluster.any(cluster.unimpaired());
        cluster.identifiers.useNewClient();
        // A donor that follows has not applied this write yet when it gets the request for a backup.
        long lastRevision = cluster.write(LAST_KEY, Bytes.utf8("saved")).revision();
        DirectoryCopy backup = source == Source.BACKUP ? backUp(cluster, donor) : DirectoryCopy.EMPTY;
        cluster.identifiers.useNewClient();
        long token = cluster.identifiers.takeLock();
        cluster.await(() -> cluster.hasApplied(donor, lastRevision), () -> donor.machine() + " does not catch up");
        cluster.interference.changeTo(Overlap.NONE);
        cluster.others(donor).forEach(cluster::kill);
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        cluster.kill(donor);
        Saved saved = switch (source) {
            case BACKUP ->
                new Saved(backup, COPY + "/" + BACKUP, savedKeys, cluster.ballast.kib(), token, lastRevision);
            case SURVIVOR ->
                new Saved(DirectoryCopy.of(donor), COPY, savedKeys, cluster.ballast.kib(), token, lastRevision);
            case EARLIER -> earlier(cluster);
        };
        cluster.backups.add(saved);
        cluster.load.startOver();
        cluster.truth.startOver();

        List<Server> restored = new ArrayList<>();
        while (restored.size() < (founders == Founders.ONE ? 1 : old.size())) {
            restored.add(machines == Machines.SAME ? old.get(restored.size()) : cluster.newMachine());
        }
        // Without this argument, the tokens exceed only those of the source's cluster.
        long after = source == Source.EARLIER && cluster.draws.nextBoolean() ? token : 0;
        for (Server node : restored) {
            restore(cluster, node, restored, saved, after);
        }
        cluster.recipes.found(restored);
        cluster.counts.add(Count.CLUSTERS_REPLACED, 1);
        cluster.recipes.grow();
        ServiceLevel.whenHealthy(cluster);
        cluster.load.readBack(saved.keys);
        for (Server node : cluster.members) {
            long found = cluster.get(node, "/v1/kv/" + LAST_KEY + "?consistency=stale")
                    .revision();
            cluster.check(
                    "Backup",
                    found == saved.lastRevision,
                    () -> "the last write before the backup had revision " + saved.lastRevision + ", but "
                            + node.machine() + " has restored revision " + found);
        }
        cluster.identifiers.checkOldClients(Math.max(saved.token, after));
        cluster.reached(Condition.BACKUP_RESTORED, source == Source.BACKUP);
        cluster.reached(Condition.MAJORITY_LOST, source == Source.SURVIVOR);
        cluster.reached(Condition.RESTORED_TWICE, source == Source.EARLIER);

        Server returning = old.get(old.size() - 1);
        if (!restored.contains(returning)) {
            cluster.start(returning, Membership.IMPOSTOR);
            Impostor.checkAndStop(cluster, returning, "which belongs to the old cluster");
            cluster.reached(Condition.OLD_CLUSTER_RETURNED, true);
        }
    }

    private static Saved earlier(Deployment cluster) {
        List<Saved> usable = cluster.backups.stream()
                .filter(saved -> saved.ballastKib == cluster.ballast.kib())
                .toList();
        checkArgument(!usable.isEmpty(), "from=earlier needs an earlier restore with the same large values");
        return cluster.any(usable);
    }

    private static DirectoryCopy backUp(Deployment cluster, Server node) {
        cluster.record("backs up " + node.machine());
        var response = cluster.get(node, "/v1/snapshot");
        cluster.check("Recipe", response.status() == 200, () -> "the backup of a healthy node got " + response);
        return new DirectoryCopy(Map.<String, Bytes>of(BACKUP, response.body()));
    }

    private static void restore(Deployment cluster, Server node, List<Server> restored, Saved saved, long after) {
        node.machine().delete("/restore");
        saved.files.writeTo(node, COPY);
        node.replaceDirectory(1 + restored.indexOf(node));
        cluster.runCommand(node, command(cluster, node, restored, saved.path, after));
    }

    /** Returns the command that restores a source into the directory of one of the given founders. */
    static String[] command(Deployment cluster, Server node, List<Server> founders, String source, long after) {
        return new String[] {
            "restore",
            source,
            "--cluster=" + cluster.recipes.addresses(founders),
            "--id=" + node.id(),
            "--data=" + node.directory(),
            "--name=restore-" + cluster.backups.size(),
            "--after=" + after,
            "--sessions=" + cluster.settings.sessions()
        };
    }
}
