package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the interleavings that a run reaches, in more detail than the {@link Situation}s. Each input, event and response of a node is
 * combined with a few aspects of the node's state: its role, the phase of its configuration, the unfinished work of its disk, and the last
 * milestone that it has passed. Each combination is one {@link Feature}.
 *
 * <p>{@link Oracles} calls this class before the oracles, so the views still show the state before the event.
 */
final class ProtocolFeatures {
    /** The state of a node that its {@link NodeView} lacks. */
    private static final class History {
        /** The last event that is not part of routine replication, and its time. */
        Object milestone = "";

        long milestoneAt;

        /** The last index of the latest snapshot that the node has received. */
        long restored;

        /** The highest index that the node has acknowledged as a follower. Later entries are probably not durable yet. */
        long acknowledged;

        /** Whether the node has overwritten entries since it last acknowledged its whole log. */
        boolean hasOverwritten;

        /** The state with which the node went down, or null if it is running or never ran. */
        @Nullable
        Status beforeCrash;

        @Nullable
        KvServer server;

        long snapshotBeforeCrash;
        long writesLost;
    }

    private final GlobalView view;
    private final FeatureCounts counts;
    private final long electionNanos;

    /** The settings that change how elections and reads work. */
    private final String settings;

    private final List<History> histories = new ArrayList<>();

    ProtocolFeatures(GlobalView view, Knobs knobs, FeatureCounts counts) {
        this.view = view;
        this.counts = counts;
        electionNanos = knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS);
        String guard =
                knobs.get(Knob.LEASE) > 0 ? "lease" : knobs.get(Knob.CHECK_QUORUM) == 1 ? "CheckQuorum" : "plain";
        settings = guard + (knobs.get(Knob.PRE_VOTE) == 1 ? " with PreVote" : " without PreVote");
        view.cluster().nodes().forEach(node -> histories.add(new History()));
    }

    // ---- crashes and recovery

    /** @param cause the kind of crash, or a word for another way to go down */
    void down(int node, Object cause) {
        History history = history(node);
        KvServer server = history.server;
        if (server == null) {
            counts.hit("down", cause, "in recovery");
            return;
        }
        counts.hit("down", cause, view.node(node).role, storage(node));
        counts.hit("down", cause, view.node(node).role, phase(node));
        counts.hit("down", cause, recent(node));
        history.beforeCrash = server.node().status();
        history.snapshotBeforeCrash = server.node().snapshotIndex();
        history.server = null;
    }

    void up(int node, KvServer server) {
        History history = history(node);
        Status now = server.node().status();
        Status before = history.beforeCrash;
        long writesLost = view.cluster().disk(node).lostByPower();
        if (before != null) {
            HardState was = before.hardState();
            String log = MessageFeatures.order(
                    now.last().compareTo(before.last()), 0, "entries lost", "log kept", "log is newer");
            String snapshot = MessageFeatures.order(
                    server.node().snapshotIndex(), history.snapshotBeforeCrash, "older snapshot", "", "newer snapshot");
            String lost = writesLost > history.writesLost ? "writes lost" : "";
            String term = now.hardState().term() < was.term() ? "term lost" : "";
            counts.hit(
                    "recovery",
                    log,
                    snapshot,
                    term,
                    lost,
                    now.firstIndex() > now.last().index() ? "empty log" : "");
            counts.hit("recovery", log, lost, storageBeforeCrash(history, before));
            counts.hit(
                    "recovery",
                    before.role(),
                    now.configuration().equals(before.configuration()) ? "" : "other members");
        }
        history.server = server;
        history.beforeCrash = null;
        history.writesLost = writesLost;
        history.restored = 0;
        history.acknowledged = now.last().index();
        history.hasOverwritten = false;
        milestone(node, "start");
    }

    private static String storageBeforeCrash(History history, Status before) {
        return history.restored > before.applied() ? "was installing" : history.hasOverwritten ? "was overwriting" : "";
    }

    // ---- messages

    void receiving(int node, Message message) {
        NodeView seen = view.node(node);
        KvServer server = history(node).server;
        if (server == null || seen.log == null) {
            return;
        }
        String term = MessageFeatures.term(message, seen);
        counts.hit(message.getClass(), term, seen.role, phase(node), membership(message.from(), seen.configuration));
        Object recent = recent(node);
        if (!recent.equals("")) {
            counts.hit(message.getClass(), term, "soon after", recent);
        }
        new MessageFeatures(counts, message, seen, seen.log, storage(node)).count(server.node());
    }

    void sending(int node, Message message) {
        if (message instanceof Message.AppendEntriesResponse m && m.accepted()) {
            History history = history(node);
            history.acknowledged = Math.max(history.acknowledged, m.index());
            history.hasOverwritten &= history.acknowledged < last(node).index();
        }
    }

    // ---- events of the Raft core

    void event(int node, RaftEvent event) {
        NodeView seen = view.node(node);
        History history = history(node);
        if (history.server == null) {
            return;
        }
        counts.hit(event.getClass(), seen.role, phase(node), storage(node));
        if (event instanceof RaftEvent.RoleChanged e) {
            roleChanged(node, e);
        } else if (event instanceof RaftEvent.Committed e && seen.leads()) {
            counts.hit("quorum", "commit", shape(seen.configuration), holders(seen, e.to()));
        } else if (event instanceof RaftEvent.VotesCounted e) {
            counts.hit("quorum", "election", shape(seen.configuration), e.granted());
        } else if (event instanceof RaftEvent.ConflictFound e) {
            history.acknowledged = Math.min(history.acknowledged, e.index() - 1);
            history.hasOverwritten = true;
            milestone(node, event.getClass());
        } else if (event instanceof RaftEvent.Restored e) {
            history.restored = e.snapshot().index();
            history.acknowledged = 0;
            milestone(node, event.getClass());
        } else if (isMilestone(event)) {
            milestone(node, event.getClass());
        }
    }

    private static boolean isMilestone(RaftEvent event) {
        return event instanceof RaftEvent.ConfigurationChanged
                || event instanceof RaftEvent.VoteCast
                || event instanceof RaftEvent.TransferStarted
                || event instanceof RaftEvent.TimeoutNowSent
                || event instanceof RaftEvent.TimeoutNowReceived
                || event instanceof RaftEvent.SnapshotSent
                || event instanceof RaftEvent.SnapshotReported
                || event instanceof RaftEvent.SnapshotIgnored
                || event instanceof RaftEvent.ForgettingLeader
                || event instanceof RaftEvent.CampaignBlocked;
    }

    private void roleChanged(int node, RaftEvent.RoleChanged e) {
        NodeView seen = view.node(node);
        String tail = last(node).index() > seen.commit ? "uncommitted tail" : "";
        counts.hit("role", seen.role, e.role(), tail, settings);
        if (e.role() == Role.LEADER) {
            for (int other : view.cluster().nodes()) {
                if (other != node && view.node(other).log != null) {
                    EntryId theirs = last(other);
                    counts.hit(
                            "new leader and peer",
                            view.node(other).role,
                            MessageFeatures.order(theirs.term(), last(node).term(), "older log", "", "newer log"),
                            MessageFeatures.order(theirs.index(), last(node).index(), "shorter", "", "longer"),
                            view.node(other).configuration.equals(seen.configuration) ? "" : "other members");
                }
            }
        }
        if (e.role() != seen.role) {
            milestone(node, seen.role == Role.LEADER ? "stepping down" : e.role());
        }
    }

    /** Counts the milestone together with the one before it, if they are close in time. */
    private void milestone(int node, Object milestone) {
        counts.hit("sequence", recent(node), milestone, settings);
        history(node).milestone = milestone;
        history(node).milestoneAt = view.cluster().world().now();
    }

    // ---- clients

    void requested(int node, KvRequest request) {
        NodeView seen = view.node(node);
        if (seen.leads()) {
            counts.hit("request", kind(request), standing(node), recent(node), Oracles.isRead(request) ? settings : "");
        }
    }

    void replying(int node, KvRequest request, KvReply reply) {
        Object outcome = reply instanceof KvReply.Refused refused ? refused.reason() : reply.getClass();
        counts.hit("response", kind(request), outcome, standing(node), storage(node));
        counts.hit("response", kind(request), outcome, "soon after", recent(node));
        if (reply instanceof KvReply.Done done) {
            counts.hit("result", kind(request), done.result().getClass());
        }
    }

    private static Object kind(KvRequest request) {
        if (request.body() instanceof Command) {
            return "write";
        }
        return Oracles.isRead(request) ? "read" : request.body().getClass();
    }

    // ---- aspects of a node's state

    /** Returns the node's role, and for a leader whether the rest of the cluster has moved on without it. */
    private Object standing(int node) {
        NodeView seen = view.node(node);
        if (!seen.leads()) {
            return seen.role;
        } else if (view.committedLog().last() > seen.commit) {
            return view.committedLog().get(view.committedLog().last()).id().term() > seen.term
                    ? "deposed leader"
                    : "leader with an old commit index";
        }
        return view.leaders() > 1 ? "one of several leaders" : seen.role;
    }

    /** Returns the node's last milestone if it is at most one election timeout old, or else an empty string. */
    private Object recent(int node) {
        History history = history(node);
        return view.cluster().world().now() - history.milestoneAt <= electionNanos ? history.milestone : "";
    }

    private String phase(int node) {
        NodeView seen = view.node(node);
        KvServer server = history(node).server;
        long change = seen.log == null ? 0 : seen.log.lastChangeBefore(Long.MAX_VALUE);
        if (server != null && change > server.node().applied()) {
            return change > seen.commit ? "change uncommitted" : "change unapplied";
        } else if (seen.configuration.isJoint()) {
            return "joint";
        }
        return seen.configuration.isVoter(NodeId.of(node)) ? "" : "not a voter";
    }

    private String storage(int node) {
        History history = history(node);
        KvServer server = history.server;
        if (server == null) {
            return "";
        } else if (server.node().isDiskHung() || server.node().isDiskFull()) {
            return "cannot write";
        } else if (history.restored > server.node().applied()) {
            return "installing a snapshot";
        } else if (history.hasOverwritten) {
            return "overwriting";
        }
        return !view.node(node).leads() && history.acknowledged < last(node).index() ? "unacknowledged tail" : "";
    }

    private static String membership(NodeId sender, Configuration configuration) {
        if (configuration.isVoter(sender)) {
            return "";
        }
        return configuration.isLearner(sender) ? "from a learner" : "from a non-member";
    }

    private static String shape(Configuration configuration) {
        int outgoing = configuration.votersOutgoing().size();
        return configuration.voters().size() + (outgoing == 0 ? " voters" : " and " + outgoing + " voters");
    }

    /** Returns the number of the leader's incoming voters whose logs reach the index. */
    private int holders(NodeView leader, long index) {
        int holders = 0;
        for (NodeId voter : leader.configuration.voters()) {
            long id = voter.value();
            holders += id <= histories.size() && last((int) id).index() >= index ? 1 : 0;
        }
        return holders;
    }

    private EntryId last(int node) {
        LogModel log = view.node(node).log;
        return log == null ? EntryId.ZERO : log.last().id();
    }

    private History history(int node) {
        return histories.get(node - 1);
    }
}
