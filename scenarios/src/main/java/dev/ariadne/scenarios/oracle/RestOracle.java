package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.List;

/**
 * Checks a healthy cluster in the quiet phase at the end of a run.
 *
 * <ul>
 *   <li>Resources: no update is waiting, no flow control window has messages in flight, every running follower is
 *       caught up and in the replicate state, and snapshots are taken on schedule and are durable.
 *   <li>Stability: the leader and its term do not change. This is checked only with PreVote, which keeps other nodes
 *       from disrupting the leader.
 * </ul>
 */
final class RestOracle {
    /** Even an empty entry counts this much toward the limit of a growing interval between snapshots. */
    private static final int ENTRY_HEAP_BYTES = 96;

    private final GlobalView view;
    private final boolean preVotes;

    private final Knobs knobs;

    private long term;
    private int leader;

    RestOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        preVotes = knobs.get(Knob.PRE_VOTE) == 1;
        this.knobs = knobs;
    }

    /**
     * Starts the quiet phase. No operation is in flight, and a light load follows. Removed members are not checked: a
     * node that was cut off may wait indefinitely for the outcome of its entries.
     */
    void begins() {
        leader = leader();
        term = leader == 0 ? 0 : view.node(leader).term;
        for (NodeId member : members()) {
            int node = (int) member.value();
            KvServer server = view.cluster().server(node);
            int waiting = server == null ? 0 : server.inspect().waiting();
            view.require(waiting == 0, "Resources", node, "%s updates are still waiting", waiting);
        }
    }

    void ends() {
        int now = leader();
        boolean same = leader != 0 && now == leader && view.node(now).term == term;
        view.require(
                same || !preVotes,
                "Stability",
                leader,
                "led term %s, but node %s now leads term %s although no fault occurred",
                term,
                now,
                now == 0 ? 0 : view.node(now).term);
        if (same) {
            checkProgress(now);
        }
        for (NodeId member : members()) {
            int node = (int) member.value();
            KvServer server = view.cluster().server(node);
            if (server != null) {
                check(node, server.node().status(), server.node().snapshotIndex());
            }
        }
    }

    /** Returns the members in the current leader's configuration. */
    List<NodeId> members() {
        int now = leader();
        return now == 0 ? List.of() : view.node(now).configuration.members();
    }

    /** Returns the leader with the highest term, or zero if there is no leader. */
    int leader() {
        int found = 0;
        for (int node : view.cluster().nodes()) {
            if (view.node(node).leads() && (found == 0 || view.node(node).term > view.node(found).term)) {
                found = node;
            }
        }
        return found;
    }

    private void checkProgress(int node) {
        KvServer server = view.cluster().server(node);
        if (server != null) {
            Status status = server.node().status();
            status.progress()
                    .forEach((peer, progress) -> view.require(
                            isUpToDate(status, peer, progress),
                            "Resources",
                            node,
                            "its log ends at %s, but its progress for node %s is %s",
                            status.last(),
                            peer,
                            progress));
        }
    }

    /** Returns whether every running follower is in the replicate state, fully caught up, with no message in flight. */
    boolean isUpToDate() {
        int now = leader();
        KvServer server = now == 0 ? null : view.cluster().server(now);
        if (server == null) {
            return false;
        }
        Status status = server.node().status();
        return status.progress().entrySet().stream()
                .allMatch(each -> isUpToDate(status, each.getKey(), each.getValue()));
    }

    private boolean isUpToDate(Status status, NodeId peer, ProgressView progress) {
        boolean idle = progress.state() == ProgressState.REPLICATE
                && progress.match() == status.last().index()
                && progress.inflight() == 0;
        int node = (int) peer.value();
        return idle || view.cluster().isLost(node) || view.cluster().server(node) == null;
    }

    private void check(int node, Status status, long snapshotIndex) {
        Image image = view.image(node);
        view.require(
                image == null || image.snapshot().index() >= snapshotIndex,
                "Resources",
                node,
                "relies on its snapshot at index %s, which is not durable",
                snapshotIndex);
        long entries =
                status.last().index() - (image == null ? 0 : image.snapshot().index());
        long interval = Math.max(knobs.snapshotEntries(node), knobs.get(Knob.LOG_GROWTH_BYTES) / ENTRY_HEAP_BYTES);
        // A snapshot that became due within the last few entries may not be durable yet.
        long entriesMax = interval + 4 * knobs.get(Knob.CLIENTS) + 16;
        view.require(
                entries <= entriesMax,
                "Resources",
                node,
                "%s entries follow its last snapshot, but the limit is %s",
                entries,
                entriesMax);
    }
}
