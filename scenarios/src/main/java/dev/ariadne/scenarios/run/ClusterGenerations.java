package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Beginning;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.scenarios.workload.Successors;
import dev.ariadne.scenarios.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The successive clusters of a run, and the oracles of the current one. Clients do not know that the cluster was
 * replaced, so all clusters share one history. No value is rolled back if the new cluster starts from the most
 * up-to-date disk. A rollback to a backup is recorded in the history as if a client had written the restored values.
 */
final class ClusterGenerations implements Successors {
    private final KvCluster cluster;
    private final Supplier<Workload> workload;
    private Oracles oracles;
    private @Nullable KvState backup;

    /** The time of the rollback, if there was one. */
    private long takenBackAt = -1;

    /** @param workload supplies the workload, whose clients continue across clusters */
    ClusterGenerations(KvCluster cluster, Oracles first, Supplier<Workload> workload) {
        this.cluster = cluster;
        this.workload = workload;
        oracles = first;
    }

    /** Returns the oracles of the current cluster. */
    Oracles oracles() {
        return oracles;
    }

    /**
     * Compares the clients' results with the committed entries. Entries that were rolled back are skipped, since they
     * were compared earlier.
     */
    void checkAcknowledged() {
        oracles.ended(new History(workload.get().history().operations().stream()
                .filter(operation -> endedAfter(operation.completed(), takenBackAt))
                .toList()));
    }

    private static boolean endedAfter(@Nullable Moment completed, long nanos) {
        return completed == null || completed.nanos() > nanos;
    }

    @Override
    public void backUp(int node) {
        try {
            KvState taken = node > cluster.nodes().size() ? null : oracles.backup(node);
            backup = taken == null ? backup : taken;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restore(int members) {
        KvState last = backup;
        if (last != null) {
            checkAcknowledged();
            begin(oracles.with(last), members, true);
        }
    }

    @Override
    public void renew(int members) {
        try {
            Beginning best = oracles.withBestDisk();
            if (best != null) {
                begin(best, members, false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void begin(Beginning beginning, int members, boolean takesBack) {
        if (oracles.violation() != null) {
            return;
        }
        EntryId last = NewCluster.beginning(beginning.last());
        int voters = Math.min(members, cluster.nodes().size());
        cluster.beginAnew(last, voters, beginning.state(), first -> {
            oracles = oracles.heir(beginning, first);
            oracles.watch(cluster);
            return oracles;
        });
        backup = null;
        if (takesBack) {
            takenBackAt = cluster.world().now();
            workload.get().takeBack(beginning.state(), beginning.takenBack());
        }
        workload.get().beginAnew(voters, beginning.last().index());
    }
}
