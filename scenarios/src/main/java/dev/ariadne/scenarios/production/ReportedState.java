package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.Response;
import java.util.Map;
import java.util.Objects;

/**
 * The state that a node reports, either in its status or in its metrics.
 *
 * @param leader the ID of the leader, or zero if the node knows none
 */
record ReportedState(
        long term, long leader, long commit, long applied, long snapshot, boolean diskFull, boolean diskHung) {
    static ReportedState of(Response status) {
        Map<?, ?> json = status.json();
        return new ReportedState(
                Response.number(json, "term"),
                Response.number(json, "leader"),
                Response.number(json, "commit"),
                Response.number(json, "applied"),
                Response.number((Map<?, ?>) Objects.requireNonNull(json.get("log")), "snapshot"),
                Boolean.TRUE.equals(json.get("diskFull")),
                Boolean.TRUE.equals(json.get("diskHung")));
    }

    static ReportedState of(Metrics metrics) {
        return new ReportedState(
                metrics.get("ariadne_raft_term"),
                metrics.get("ariadne_raft_leader"),
                metrics.get("ariadne_raft_commit_index"),
                metrics.get("ariadne_raft_applied_index"),
                metrics.get("ariadne_raft_snapshot_index"),
                metrics.get("ariadne_disk_full") == 1,
                metrics.get("ariadne_disk_hung") == 1);
    }

    /** Returns whether one process can report this state after the given one. */
    boolean mayFollow(ReportedState earlier) {
        return term >= earlier.term
                && commit >= earlier.commit
                && applied >= earlier.applied
                && snapshot >= earlier.snapshot;
    }
}
