package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;

/** Counts node events and situations, and writes the events to the trace if tracing is enabled. */
final class EventCounter {
    private final GlobalView view;
    private boolean isSampling;

    EventCounter(GlobalView view) {
        this.view = view;
    }

    /** @param recovering whether the node went down before it finished starting */
    void down(boolean recovering) {
        view.met(Situation.RECOVERY_CRASHED, recovering);
        ObservedCluster cluster = view.cluster();
        int all = cluster.nodes().size();
        long up = cluster.nodes().stream()
                .filter(node -> cluster.raft(node) != null)
                .count();
        view.met(Situation.MAJORITY_DOWN, up < all - all / 2);
        view.met(Situation.ALL_DOWN, up == 0);
    }

    void wiping() {
        count(Count.MACHINES_REPLACED);
        view.met(Situation.MACHINE_REPLACED);
    }

    void event(int node, RaftEvent event) {
        trace(node, event);
        if (event instanceof RaftEvent.RoleChanged e) {
            view.counts().add(Count.TERMS_WITH_LEADER, e.role() == Role.LEADER ? 1 : 0);
        } else if (event instanceof RaftEvent.Committed e) {
            view.counts().add(Count.COMMITS, view.node(node).leads() ? e.to() - e.from() : 0);
        } else if (event instanceof RaftEvent.VoteCast) {
            count(Count.VOTES);
        } else if (event instanceof RaftEvent.AppendRejected) {
            count(Count.APPENDS_REJECTED);
        } else if (event instanceof RaftEvent.SnapshotSent) {
            count(Count.SNAPSHOTS_SENT);
        } else if (event instanceof RaftEvent.Restored e) {
            count(Count.SNAPSHOTS_INSTALLED);
            view.met(Situation.SNAPSHOT_INSTALLED);
            view.met(
                    Situation.SNAPSHOT_WHILE_JOINT, e.snapshot().configuration().isJoint());
        } else if (event instanceof RaftEvent.SnapshotReported e) {
            view.met(Situation.SNAPSHOT_NOT_DELIVERED, !e.delivered());
        } else if (event instanceof RaftEvent.VoteJudged e) {
            view.met(Situation.VOTE_REFUSED_FOR_LOG, e.request().last().compareTo(e.last()) < 0);
        } else if (event instanceof RaftEvent.VoteIgnored) {
            view.met(Situation.VOTE_IGNORED);
        } else if (event instanceof RaftEvent.QuorumLost) {
            count(Count.QUORUMS_LOST);
            view.met(Situation.LEADER_WITHOUT_QUORUM);
        } else if (event instanceof RaftEvent.ConfChangeRefused) {
            count(Count.CHANGES_REFUSED);
            view.met(Situation.CHANGE_REFUSED);
        } else if (event instanceof RaftEvent.TimeoutNowSent) {
            count(Count.TRANSFERS);
        } else if (event instanceof RaftEvent.TimeoutNowReceived) {
            view.met(Situation.HANDED_OVER);
        }
    }

    void count(Count what) {
        view.counts().add(what, 1);
    }

    /**
     * Writes an event to the trace. Role changes get their own record kind, because reports use them as their main
     * events.
     */
    private void trace(int node, RaftEvent event) {
        World world = view.cluster().world();
        if (!world.trace().isTold()) {
            return;
        }
        if (!isSampling) {
            isSampling = true;
            ReplicaSampler.start(view, world.trace());
        }
        if (event instanceof RaftEvent.RoleChanged e) {
            String leader = e.leader() == null ? "" : " under " + e.leader();
            world.trace().tell(world.now(), EventKind.ROLE, node, node, e.role() + " in term " + e.term() + leader);
        } else {
            world.trace().tell(world.now(), EventKind.CORE, node, node, event.toString());
        }
    }
}
