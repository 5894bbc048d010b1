package dev.ariadne.scenarios.oracle;

import dev.ariadne.checker.history.History;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.ClusterListener;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.sim.disk.Crash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the safety properties in figure 3 of the Raft paper, and the invariants behind them, while a run executes.
 *
 * <p>This class dispatches each event to the oracles that need it. The order matters, because an oracle may read state
 * that an earlier one has just updated. Each oracle documents its own invariants: {@link ElectionOracle}, {@link
 * LogOracle}, {@link CommitOracle}, {@link DurabilityOracle}, {@link MembershipOracle}, {@link ProgressOracle}, {@link
 * ContactOracle}, {@link MachineOracle}, {@link ReadOracle}, {@link ConfirmationOracle}, {@link PatienceOracle}, {@link
 * HandoverOracle}, {@link FollowerOracle}, {@link SuccessorOracle}, {@link SnapshotOracle}, {@link RestOracle},
 * {@link BackpressureOracle}, {@link ResponseOracle}. This class checks one more:
 *
 * <ul>
 *   <li>NoCrash: a node stops only because of a disk fault.
 * </ul>
 *
 * <p>The first violation is recorded. Nothing is thrown, because most checks run inside the node's code.
 */
public final class Oracles implements ClusterListener {
    private final Knobs knobs;
    private final IntPredicate mayStop;
    private final GlobalView view;
    private final EventCounter counter;
    private final ElectionOracle elections;
    private final LogOracle logs;
    private final CommitOracle commits;
    private final DurabilityOracle durability;
    private final MembershipOracle memberships;
    private final ProgressOracle progress;
    private final ContactOracle contacts;
    private final MachineOracle machines;
    private final ReadOracle reads;
    private final ConfirmationOracle confirmations;
    private final PatienceOracle patience;
    private final HandoverOracle handovers;
    private final FollowerOracle followers;
    private final SnapshotOracle snapshots;
    private final SuccessorOracle successors;
    private final RestOracle rest;
    private final BackpressureOracle backpressure;
    private final ResponseOracle responses;

    /** Null unless the run's features are {@linkplain FeatureCounts#record recorded}. */
    private @Nullable ProtocolFeatures features;

    /** The applied index at which each node's state was last checked, or -1 if the node has just started. */
    private final List<Long> applied = new ArrayList<>();

    /** @param mayStop tests whether a disk fault currently gives the node a legitimate reason to stop */
    public Oracles(Knobs knobs, IntPredicate mayStop, Counts counts) {
        this(knobs, mayStop, new GlobalView(counts), Configuration.EMPTY, null);
    }

    /** @param inherited the model inherited from the previous cluster, or null for the first cluster */
    private Oracles(
            Knobs knobs, IntPredicate mayStop, GlobalView view, Configuration first, @Nullable ModelMachine inherited) {
        this.knobs = knobs;
        this.mayStop = mayStop;
        this.view = view;
        int sessionsMax = (int) knobs.get(Knob.SESSIONS);
        ModelMachine model = inherited == null ? new ModelMachine(sessionsMax, view::met) : inherited;
        counter = new EventCounter(view);
        elections = new ElectionOracle(view);
        logs = new LogOracle(view);
        commits = new CommitOracle(view);
        durability = new DurabilityOracle(view);
        memberships = new MembershipOracle(view, first);
        progress = new ProgressOracle(view);
        contacts = new ContactOracle(view, knobs);
        machines = new MachineOracle(view, model);
        reads = new ReadOracle(view);
        confirmations = new ConfirmationOracle(view, knobs);
        patience = new PatienceOracle(view, knobs);
        handovers = new HandoverOracle(view);
        followers = new FollowerOracle(view);
        snapshots = new SnapshotOracle(view, machines, sessionsMax);
        successors = new SuccessorOracle(view, machines, sessionsMax);
        rest = new RestOracle(view, knobs);
        backpressure = new BackpressureOracle(view, knobs);
        responses = new ResponseOracle(view, knobs);
    }

    /** Must be called before the cluster starts. */
    public void watch(ObservedCluster cluster) {
        view.watch(cluster);
        cluster.nodes().forEach(node -> applied.add(-1L));
        FeatureCounts recording = FeatureCounts.recording();
        features = recording == null ? null : new ProtocolFeatures(view, knobs, recording);
    }

    /** Returns the first violation, or null if there is none. */
    public @Nullable Violation violation() {
        return view.violation();
    }

    /** Returns how often each situation occurred, keyed by its name in reports. Includes zero counts. */
    public SortedMap<String, Long> situations() {
        SortedMap<String, Long> times = new TreeMap<>();
        for (Situation situation : Situation.values()) {
            times.put(situation.text(), view.times(situation));
        }
        return times;
    }

    /** Reports a violation found outside this package, for example in the recorded history. */
    public void report(String oracle, int node, String what) {
        view.report(oracle, node, what);
    }

    /**
     * Returns whether the nodes form a quorum of every configuration that is in effect on any node, or that could take
     * effect when more of a node's log is committed.
     */
    public boolean isCore(List<Integer> nodes) {
        return memberships.isCore(nodes);
    }

    /** Returns whether the chosen nodes are a quorum of the configuration that the given node uses. */
    public boolean isQuorumFor(int node, IntPredicate chosen) {
        return Quorums.isQuorum(view.node(node).configuration, voter -> chosen.test((int) voter.value()));
    }

    /** Returns the leader with the highest term, if there is a leader. */
    public OptionalInt leader() {
        int leader = rest.leader();
        return leader == 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /**
     * Returns the voters of each configuration that {@link #isCore} considers. A joint configuration yields two groups.
     */
    public List<List<Integer>> voterGroups() {
        return memberships.voterGroups();
    }

    /** Returns a backup of the node, or null if the node is down or has applied nothing. */
    public @Nullable KvState backup(int node) throws IOException {
        return successors.backup(node);
    }

    /** Returns the initial state of a cluster that is restored from the backup. */
    public Beginning with(KvState backup) {
        return successors.with(backup);
    }

    /**
     * Returns the initial state of a cluster that starts from the most up-to-date disk of a majority, or null if no
     * majority of disks is left.
     */
    public @Nullable Beginning withBestDisk() throws IOException {
        return successors.withBestDisk(this::isCore);
    }

    /**
     * Returns the oracles for the cluster that replaces this one.
     *
     * @param first the entry after which the new log begins, and the initial members
     */
    public Oracles heir(Beginning beginning, Snapshot first) {
        view.counts().add(Count.CLUSTERS_REPLACED, 1);
        view.counts().add(Count.VALUES_TAKEN_BACK, beginning.takenBack().size());
        ModelMachine model = beginning.model();
        model.beginAfter(first.index());
        return new Oracles(knobs, mayStop, view.heir(first.last()), first.configuration(), model);
    }

    /**
     * Checks that a correct cluster could be restored from backups and from the current disks. The check uses copies,
     * so it does not affect the running cluster.
     */
    public void checkSuccessors() {
        successors.check(this::isCore);
    }

    /** Starts the quiet phase, which has little load and no faults. */
    public void restBegins() {
        rest.begins();
        responses.restBegins();
    }

    /** Returns whether every running follower is in the replicate state, fully caught up, with no message in flight. */
    public boolean isUpToDate() {
        return rest.isUpToDate();
    }

    public void restEnds() {
        rest.ends();
        responses.restEnds(rest.members());
        for (int node : view.cluster().nodes()) {
            KvServer server = view.cluster().server(node);
            if (server != null) {
                snapshots.check(node);
                machines.checkWhole(node, server.inspect().state());
            }
        }
    }

    /** Returns whether a node still owes a response. */
    public boolean owesResponse() {
        return responses.isWaiting(rest.members());
    }

    /** Reports a violation if a node still owes a response. The cluster must have been healthy for long enough. */
    public void checkResponses() {
        responses.checkAll(rest.members());
    }

    /** Compares the clients' history with the committed entries. Call this when no operation is in flight. */
    public void ended(History history) {
        machines.ended(history);
    }

    /** Returns the highest index that any node has committed. */
    public long committed() {
        return view.committedLog().last();
    }

    // ---- node lifecycle

    @Override
    public void up(int node, KvServer server) {
        if (features != null) {
            features.up(node, server);
        }
        raftUp(node, server.node());
    }

    /** Like {@link #up}, for a node that does not run the store. */
    public void raftUp(int node, RaftNode raft) {
        counter.count(Count.STARTS);
        Status status = raft.status();
        applied.set(node - 1, -1L);
        elections.up(node, status.hardState(), status.role());
        memberships.up(node);
        logs.up(node, raft);
        commits.up(node, status.hardState().commit());
        durability.up(node);
        contacts.up(node);
        followers.up(node, raft.snapshotIndex());
        patience.excused(node);
    }

    @Override
    public void crashed(int node, Crash kind) {
        counter.count(Count.CRASHES);
        down(node, kind);
        durability.crashed(node);
        if (view.cluster().runsStore()) {
            snapshots.check(node);
        }
    }

    @Override
    public void stopped(int node, String reason) {
        counter.count(Count.FAIL_STOPS);
        down(node, "fail-stop");
        view.require(mayStop.test(node), "NoCrash", node, "%s", reason);
    }

    @Override
    public void broke(int node, Throwable cause) {
        down(node, "exception");
        StackTraceElement[] stack = cause.getStackTrace();
        view.report("NoCrash", node, cause + (stack.length == 0 ? "" : " at " + stack[0]));
    }

    /** Discards the node's volatile state. Its votes and acknowledgements remain binding, because they are on disk. */
    private void down(int node, Object cause) {
        if (features != null) {
            features.down(node, cause);
        }
        backpressure.down(node);
        responses.down(node);
        counter.down(applied.set(node - 1, -1L) < 0);
        logs.down(node);
        elections.down(node);
    }

    @Override
    public void wiping(int node) {
        counter.wiping();
        view.durable().oldDiskRefused(node);
        forget(node);
    }

    /** Discards the votes and acknowledgements that were stored on a disk that is being replaced. */
    private void forget(int node) {
        durability.wiping(node);
        elections.wiping(node);
        followers.wiping(node);
    }

    /**
     * Called before a disk is rolled back to an older copy. Other nodes may still rely on the lost votes and
     * acknowledgements, and the usual checks detect any consequences.
     */
    @Override
    public void puttingBack(int node) {
        counter.count(Count.DISKS_PUT_BACK);
        forget(node);
        view.oldDisk(node);
    }

    @Override
    public void takesPart(int node) {
        view.durable().oldDiskInUse(node);
    }

    @Override
    public void refused(int node) {
        counter.count(Count.OLD_DISKS_REFUSED);
        down(node, "old disk");
        view.durable().oldDiskRefused(node);
    }

    // ---- events from the Raft core

    /** Dispatches an event from the Raft core to the oracles that need it. */
    @Override
    public void event(int node, RaftEvent event) {
        if (features != null) {
            features.event(node, event);
        }
        counter.event(node, event);
        if (event instanceof RaftEvent.RoleChanged e) {
            backpressure.roleChanging(node, e.role());
            elections.roleChanged(node, e);
            if (e.role() == Role.LEADER) {
                commits.elected(node, e.term());
                memberships.elected(node);
                contacts.begins(node);
            }
        } else if (event instanceof RaftEvent.Appended e) {
            appended(node, e);
        } else if (event instanceof RaftEvent.Committed e) {
            commits.committed(node, e);
            followers.committed(node, e.to());
            if (view.node(node).leads()) {
                durability.committedByLeader(node, e.to());
                progress.committedByLeader(node);
            }
        } else if (event instanceof RaftEvent.Restored e) {
            EntryId last = e.snapshot().last();
            durability.restoring(node, last);
            commits.restored(node, last);
            memberships.restored(node, last.index());
            logs.restored(node, last);
        } else if (event instanceof RaftEvent.ConfigurationChanged e) {
            memberships.changed(node, e.configuration());
            progress.configurationChanged(node);
            contacts.begins(node);
            patience.excused(node);
        } else if (event instanceof RaftEvent.TransferStarted) {
            contacts.begins(node);
            handovers.begun(node);
        } else if (event instanceof RaftEvent.TimeoutNowSent e) {
            handovers.asking(node, e.to());
        } else if (event instanceof RaftEvent.TimeoutNowReceived e) {
            elections.askedToCampaign(node, e.term(), e.from());
            patience.excused(node);
        } else if (event instanceof RaftEvent.VoteCast e) {
            patience.votedFor(node, e);
        } else if (event instanceof RaftEvent.CampaignStarted) {
            patience.campaigns(node);
            elections.campaigns(node);
        } else if (event instanceof RaftEvent.VoteReceived e && e.preVote() && e.granted()) {
            elections.preVoteCounted(node, e.from(), e.term());
        } else if (event instanceof RaftEvent.VoteJudged e
                && e.granted()
                && e.request().isPreVote()) {
            elections.grantingPreVote(node, e.request());
        } else if (event instanceof RaftEvent.HigherTermSeen e) {
            elections.higherTermSeen(node, e.message());
        }
        // The remaining events only explain decisions, so no oracle needs them.
    }

    private void appended(int node, RaftEvent.Appended e) {
        if (e.role() != Role.LEADER) {
            durability.replacing(node, e.entries().get(0).index());
        }
        LogModel log = view.node(node).log;
        if (log != null && e.entries().get(0).index() <= log.last().id().index()) {
            followers.replaced(node);
        }
        logs.appended(node, e);
        RaftNode raft = view.cluster().raft(node);
        if (e.role() == Role.LEADER && raft != null) {
            memberships.appendedByLeader(node, e.entries(), raft.applied());
            handovers.appendedByLeader(node, raft.status());
            backpressure.appendedByLeader(node, e.entries());
        }
    }

    // ---- outgoing messages

    @Override
    public void sending(int node, Message message) {
        if (features != null) {
            features.sending(node, message);
        }
        confirmations.sending(node, message);
        followers.sending(node, message);
        if (message instanceof RequestVoteResponse m && m.granted() && !m.preVote()) {
            voting(node, m.term(), m.to());
        } else if (message instanceof RequestVoteResponse m && m.granted()) {
            elections.sendingPreVote(node, m);
        } else if (message instanceof RequestVote m && !m.isPreVote()) {
            voting(node, m.term(), m.from());
        } else if (message instanceof AppendEntriesResponse m && m.accepted()) {
            elections.promising(node, m.term());
            durability.acknowledging(node, m);
        } else if (message instanceof AppendEntries
                || message instanceof Heartbeat
                || message instanceof SnapshotChunk) {
            elections.leading(node, message);
        }
    }

    private void voting(int node, long term, NodeId candidate) {
        elections.voting(node, term, candidate);
        durability.voting(node, term, candidate);
    }

    // ---- inputs and state changes

    @Override
    public void receiving(int node, Message message) {
        if (features != null) {
            features.receiving(node, message);
        }
        contacts.receiving(node, message);
        confirmations.receiving(node, message);
        progress.receiving(node, message);
        followers.receiving(node, message);
        if (message instanceof RequestVoteResponse m && m.granted() && !m.preVote()) {
            elections.voted(node, m);
        } else if (message instanceof RequestVoteResponse m && m.granted()) {
            elections.preVoted(node, m);
        }
    }

    @Override
    public void handled(int node, KvServer server) {
        raftHandled(node, server.node());
    }

    /** Like {@link #handled}, for a node that does not run the store. */
    public void raftHandled(int node, RaftNode raft) {
        contacts.handled(node, raft);
        progress.handled(node);
        followers.handled(node);
        long now = raft.applied();
        if (now == applied.get(node - 1)) {
            return;
        }
        applied.set(node - 1, now);
        KvServer server = view.cluster().server(node);
        if (server != null) {
            machines.applied(node, now, server.digest());
        }
        memberships.applied(node, now, raft);
    }

    @Override
    public void requested(int node, KvRequest request) {
        if (features != null) {
            features.requested(node, request);
        }
        responses.requested(node, request);
        if (isRead(request)) {
            reads.asked(request.id());
            if (!(request.body() instanceof KvOperation.Leased)) {
                confirmations.asked(node, request.id());
            }
        }
    }

    @Override
    public void replying(int node, KvRequest request, KvReply reply, long appliedThere) {
        if (features != null) {
            features.replying(node, request, reply);
        }
        responses.replying(node, request);
        if (reply instanceof KvReply.Done && isRead(request)) {
            reads.served(node, request.id(), appliedThere);
            confirmations.served(node, request.id());
        }
        machines.replying(node, request, reply, appliedThere);
        backpressure.replying(node, request, reply);
    }

    static boolean isRead(KvRequest request) {
        return request.body() instanceof KvOperation.Read read && read.isLinearizable();
    }
}
