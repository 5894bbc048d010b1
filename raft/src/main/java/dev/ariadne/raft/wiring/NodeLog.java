package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.BackgroundJob;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Identity;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a node's operational log: the few events that matter to an operator. */
public final class NodeLog implements OutageDetector.Listener {
    /** Writes the lines. Any thread may call it, including the node loop. */
    public interface Sink {
        /** @param fields the names and values that accompany the message, in order */
        void write(Level level, String message, Map<String, Object> fields);
    }

    /** Explains {@link RaftNode#isCommitStalled}. */
    public static final String COMMIT_STALLED =
            "this leader cannot commit, because no majority stores its entries; check the disks and links of the voters";

    private static final long SLOW_SYNC_NANOS = 500_000_000;

    /** The minimum interval between two warnings about slow syncs. */
    private static final long SLOW_SYNC_PAUSE_NANOS = 10_000_000_000L;

    /** The minimum interval between two warnings about abandoned jobs of one kind. */
    private static final long ABANDONED_PAUSE_NANOS = 10_000_000_000L;

    private record Warning(long at, long total) {}

    private final Sink sink;

    /** The latest warning about each kind of abandoned job. */
    private final Map<BackgroundJob, Warning> abandoned = new EnumMap<>(BackgroundJob.class);

    private long nextTick;

    private @Nullable NodeId leader;
    private boolean leads;
    private boolean diskFull;
    private boolean diskHung;
    private boolean commitStalled;

    /** Whether this node was the leader at the previous call of {@link #diskIsHung}. */
    private boolean led;

    private Configuration members = Configuration.EMPTY;

    /** False during recovery. Membership changes that are replayed from the Raft log are not logged again. */
    private volatile boolean started;

    /** The time of the last warning about a slow sync. Used only on the syncing thread. */
    private long slowSyncTold = System.nanoTime() - SLOW_SYNC_PAUSE_NANOS;

    /** The index of the newest snapshot that has been logged. Used only on the node loop. */
    private long snapshotIndex;

    public NodeLog(Sink sink) {
        this.sink = sink;
    }

    /** Notes the state of the recovered node, which is not logged as a change. */
    public void recovered(RaftNode node) {
        snapshotIndex = node.snapshotIndex();
    }

    /** @param clients the address for clients, or null if the node has none */
    public void started(Identity self, @Nullable Object clients, Object peers, Object data) {
        Line line = info().with("incarnation", self.incarnation()).with("cluster", self.clusterId());
        if (clients != null) {
            line.with("clients", clients);
        }
        line.with("peers", peers).with("data", data).log("started");
        started = true;
    }

    public void formatRaised(int from, int to, String reason) {
        info().with("from", from)
                .with("to", to)
                .log("format raised, so older versions can no longer read the data: " + reason);
    }

    public void stopping() {
        info().log("stopping");
    }

    /** Logs the result of the leadership transfer during a shutdown. */
    public void handedOver(NodeHost.Transfer transfer) {
        if (transfer != NodeHost.Transfer.NOT_ATTEMPTED) {
            info().with("done", transfer == NodeHost.Transfer.DONE).log("leadership transfer finished");
        }
    }

    /** Logs a Raft event if it is relevant to operators. Calls must not be concurrent. */
    public void happened(RaftEvent event) {
        if (event instanceof RaftEvent.RoleChanged changed && changed.role() == Role.PRE_CANDIDATE) {
            loseLeader(changed.term());
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            follow(changed.role() == Role.LEADER, changed.leader(), changed.term());
        } else if (event instanceof RaftEvent.LeaderChanged changed) {
            follow(false, changed.leader(), changed.term());
        } else if (event instanceof RaftEvent.QuorumLost lost) {
            warn().with("term", lost.term()).log("stepped down: no response from a majority");
        } else if (event instanceof RaftEvent.ConfigurationChanged changed) {
            meet(changed.configuration());
        } else if (event instanceof RaftEvent.Restored restored) {
            snapshotIndex = restored.snapshot().index();
            info().with("entry", restored.snapshot().last()).log("snapshot installed");
        } else if (event instanceof RaftEvent.SnapshotSent sent) {
            info().with("peer", sent.to()).with("entry", sent.snapshot().last()).log("sending a snapshot");
        }
    }

    private void meet(Configuration now) {
        boolean isNews = started && !now.equals(members);
        members = now;
        if (isNews) {
            info().with("voters", now.voters())
                    .with("outgoing", now.votersOutgoing())
                    .with("learners", now.learners())
                    .log("members changed");
        }
    }

    private void loseLeader(long term) {
        if (leader != null && !leads) {
            warn().with("term", term).with("leader", leader).log("leader lost: no message for an election timeout");
            leader = null;
        }
    }

    @Override
    public void doesNotAnswer(NodeId member, @Nullable String trouble) {
        warn().with("peer", member)
                .log("peer does not answer: " + (trouble == null ? "connected, but not responding" : trouble));
    }

    @Override
    public void answersAgain(NodeId member, long seconds) {
        info().with("peer", member).with("seconds", seconds).log("peer answers again");
    }

    @Override
    public void hasNoLeader(long seconds, List<String> reasons) {
        String known = reasons.isEmpty() ? "all voters are reachable from this node" : String.join("; ", reasons);
        warn().with("seconds", seconds)
                .log("no leader; reads and writes are unavailable until a majority of the voters is connected: "
                        + known);
    }

    private void follow(boolean nowLeads, @Nullable NodeId nowLeader, long term) {
        if (nowLeads && !leads) {
            info().with("term", term).log("became leader");
        } else if (!nowLeads && nowLeader != null && !Objects.equals(nowLeader, leader)) {
            info().with("term", term).with("leader", nowLeader).log("became follower");
        }
        leads = nowLeads;
        leader = nowLeader == null && !nowLeads ? leader : nowLeader;
    }

    /** Logs the changes of the disk's state and of the snapshot. Returns whether the node has taken a new snapshot. */
    public boolean flushed(RaftNode node) {
        if (node.nextWake() != nextTick || node.isDiskFull() != diskFull) {
            nextTick = node.nextWake();
            warnOfAbandonedJobs(node);
            if (node.isCommitStalled() && !commitStalled) {
                warn().log(COMMIT_STALLED);
            }
            commitStalled = node.isCommitStalled();
        }
        diskIsFull(node.isDiskFull());
        diskIsHung(node.isDiskHung());
        if (node.snapshotIndex() <= snapshotIndex) {
            return false;
        }
        snapshotIndex = node.snapshotIndex();
        info().with("entry", snapshotIndex).log("snapshot taken");
        return true;
    }

    private void warnOfAbandonedJobs(RaftNode node) {
        for (BackgroundJob job : BackgroundJob.values()) {
            long total = node.abandoned(job);
            Warning last = abandoned.get(job);
            if (last == null ? total > 0 : (total > last.total() && nextTick - last.at() >= ABANDONED_PAUSE_NANOS)) {
                abandoned.put(job, new Warning(nextTick, total));
                warn().with("total", total).log(job.text() + " abandoned: " + node.whyAbandoned(job));
            }
        }
    }

    private void diskIsFull(boolean now) {
        if (now != diskFull) {
            diskFull = now;
            if (now) {
                warn().log("disk full: rejecting writes");
            } else {
                info().log("disk has free space again");
            }
        }
    }

    private void diskIsHung(boolean now) {
        if (now && !diskHung) {
            warn().log("disk hung: a disk operation has exceeded the disk timeout");
        } else if (!now && diskHung) {
            info().log("disk responds again");
        }
        if (now && led && !leads) {
            warn().log("gave up leadership: the disk is hung");
        }
        diskHung = now;
        led = leads;
    }

    /** Logs a problem that an operator should investigate. */
    public void refused(String line) {
        warn().log(line);
    }

    public void synced(long nanos) {
        long now = System.nanoTime();
        if (nanos >= SLOW_SYNC_NANOS && now - slowSyncTold >= SLOW_SYNC_PAUSE_NANOS) {
            slowSyncTold = now;
            warn().with("millis", nanos / 1_000_000).log("slow sync");
        }
    }

    /** Starts a line about a normal event. */
    public Line info() {
        return new Line(Level.INFO);
    }

    private Line warn() {
        return new Line(Level.WARNING);
    }

    /** A line under construction. */
    public final class Line {
        private final Level level;
        private final Map<String, Object> fields = new LinkedHashMap<>();

        private Line(Level level) {
            this.level = level;
        }

        public Line with(String name, Object value) {
            fields.put(name, value);
            return this;
        }

        public void log(String message) {
            sink.write(level, message, fields);
        }
    }
}
