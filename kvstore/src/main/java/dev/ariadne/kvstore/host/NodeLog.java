package dev.ariadne.kvstore.host;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes a node's operational log: the few events that matter to an operator. */
final class NodeLog implements OutageDetector.Listener {
    private static final Logger LOG = LoggerFactory.getLogger("ariadne");

    private static final long SLOW_SYNC_NANOS = 500_000_000;

    /** The minimum interval between two warnings about slow syncs. */
    private static final long SLOW_SYNC_PAUSE_NANOS = 10_000_000_000L;

    private final long node;
    private @Nullable NodeId leader;
    private boolean leads;
    private boolean diskFull;
    private boolean diskHung;

    /** Whether this node was the leader at the previous call of {@link #diskIsHung}. */
    private boolean led;

    private Configuration members = Configuration.EMPTY;

    /** False during recovery. Membership changes that are replayed from the Raft log are not logged again. */
    private volatile boolean started;

    /** The time of the last warning about a slow sync. Used only on the syncing thread. */
    private long slowSyncTold = System.nanoTime() - SLOW_SYNC_PAUSE_NANOS;

    NodeLog(long node) {
        this.node = node;
    }

    void started(Identity self, Object clients, Object peers, Object data) {
        info().addKeyValue("incarnation", self.incarnation())
                .addKeyValue("cluster", self.clusterId())
                .addKeyValue("clients", clients)
                .addKeyValue("peers", peers)
                .addKeyValue("data", data)
                .log("started");
        started = true;
    }

    void stopping() {
        info().log("stopping");
    }

    void handedOver(boolean done) {
        info().addKeyValue("done", done).log("leadership transfer finished");
    }

    /** Logs a Raft event if it is relevant to operators. Calls must not be concurrent. */
    void happened(RaftEvent event) {
        if (event instanceof RaftEvent.RoleChanged changed && changed.role() == Role.PRE_CANDIDATE) {
            loseLeader(changed.term());
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            follow(changed.role() == Role.LEADER, changed.leader(), changed.term());
        } else if (event instanceof RaftEvent.LeaderChanged changed) {
            follow(false, changed.leader(), changed.term());
        } else if (event instanceof RaftEvent.QuorumLost lost) {
            warn().addKeyValue("term", lost.term()).log("stepped down: no response from a majority");
        } else if (event instanceof RaftEvent.ConfigurationChanged changed) {
            meet(changed.configuration());
        } else if (event instanceof RaftEvent.Restored restored) {
            info().addKeyValue("entry", restored.snapshot().last()).log("snapshot installed");
        } else if (event instanceof RaftEvent.SnapshotSent sent) {
            info().addKeyValue("peer", sent.to())
                    .addKeyValue("entry", sent.snapshot().last())
                    .log("sending a snapshot");
        }
    }

    private void meet(Configuration now) {
        boolean isNews = started && !now.equals(members);
        members = now;
        if (isNews) {
            info().addKeyValue("voters", now.voters())
                    .addKeyValue("outgoing", now.votersOutgoing())
                    .addKeyValue("learners", now.learners())
                    .log("members changed");
        }
    }

    private void loseLeader(long term) {
        if (leader != null && !leads) {
            warn().addKeyValue("term", term)
                    .addKeyValue("leader", leader)
                    .log("leader lost: no message for an election timeout");
            leader = null;
        }
    }

    @Override
    public void doesNotAnswer(NodeId member, @Nullable String trouble) {
        warn().addKeyValue("peer", member)
                .log("peer does not answer: " + (trouble == null ? "connected, but not responding" : trouble));
    }

    @Override
    public void answersAgain(NodeId member, long seconds) {
        info().addKeyValue("peer", member).addKeyValue("seconds", seconds).log("peer answers again");
    }

    @Override
    public void hasNoLeader(long seconds, List<String> reasons) {
        String known = reasons.isEmpty() ? "all voters are reachable from this node" : String.join("; ", reasons);
        warn().addKeyValue("seconds", seconds)
                .log("no leader; reads and writes are unavailable until a majority of the voters is connected: "
                        + known);
    }

    private void follow(boolean nowLeads, @Nullable NodeId nowLeader, long term) {
        if (nowLeads && !leads) {
            info().addKeyValue("term", term).log("became leader");
        } else if (!nowLeads && nowLeader != null && !Objects.equals(nowLeader, leader)) {
            info().addKeyValue("term", term).addKeyValue("leader", nowLeader).log("became follower");
        }
        leads = nowLeads;
        leader = nowLeader == null && !nowLeads ? leader : nowLeader;
    }

    void snapshotTaken(long index) {
        info().addKeyValue("entry", index).log("snapshot taken");
    }

    void diskIsFull(boolean now) {
        if (now != diskFull) {
            diskFull = now;
            if (now) {
                warn().log("disk full: rejecting writes");
            } else {
                info().log("disk has free space again");
            }
        }
    }

    void diskIsHung(boolean now) {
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
    void refused(String line) {
        warn().log(line);
    }

    void synced(long nanos) {
        long now = System.nanoTime();
        if (nanos >= SLOW_SYNC_NANOS && now - slowSyncTold >= SLOW_SYNC_PAUSE_NANOS) {
            slowSyncTold = now;
            warn().addKeyValue("millis", nanos / 1_000_000).log("slow sync");
        }
    }

    private LoggingEventBuilder info() {
        return LOG.atInfo().addKeyValue("node", node);
    }

    private LoggingEventBuilder warn() {
        return LOG.atWarn().addKeyValue("node", node);
    }
}
