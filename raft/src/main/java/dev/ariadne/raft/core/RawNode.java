package dev.ariadne.raft.core;

import dev.ariadne.raft.core.Ready.SoftState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.LogStorage;
import dev.ariadne.raft.log.RaftLog;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The API of the Raft core, modelled on etcd's {@code RawNode}. The application passes in ticks, messages and
 * proposals, collects the resulting work as {@link Ready} batches, and reports when each batch is done. Several batches
 * may be outstanding. This class is not thread-safe and does nothing in the background.
 *
 * <p>If the application omits a step of a batch, the call that reports the batch as done throws an
 * {@link IllegalStateException} that names the step.
 */
public final class RawNode {
    /** The result of {@link RawNode#step}. */
    public enum Stepped {
        TAKEN,
        /** The message was dropped because it is a response from a node that is not a member. */
        UNKNOWN_PEER,
        /** The message was a proposal, and was rejected. */
        PROPOSAL_REFUSED
    }

    private final Raft raft;
    private final RaftLog log;

    private final LoopCheck loop;

    /** The soft state and the hard state as of the last {@link Ready}. */
    private SoftState softHandedOut;

    private HardState handedOut;

    /**
     * Creates a node from recovered state.
     *
     * @param storage the durable log; its snapshot provides the configuration
     * @param hardState the recovered hard state; its commit index must lie within {@code storage}
     * @param random the source of randomized election timeouts
     * @param events receives each event synchronously, during the call that causes it
     */
    public RawNode(
            RaftConfig config,
            LogStorage storage,
            HardState hardState,
            RandomGenerator random,
            Consumer<RaftEvent> events) {
        LoopCheck.checkRecovered(storage, hardState);

        log = new RaftLog(storage, hardState.commit(), config.limits().applyBytes(), !config.asyncStorageWrites());
        loop = new LoopCheck(storage, log);
        raft = new Raft(config, log, hardState, storage.snapshot().configuration(), random, events);
        softHandedOut = new SoftState(raft.leader(), raft.role());
        handedOut = raft.hardState();
    }

    /**
     * Sets whether this node's ID in the membership refers to this node, as of the last applied entry. The initial
     * value is true. The ID may instead refer to a predecessor, for example in a snapshot from before this node took
     * over the ID. This node then does not campaign, because it must not cast the predecessor's vote, which could be
     * the only vote in the cluster.
     */
    public void setItself(boolean itself) {
        raft.setItself(itself);
    }

    /** Advances the logical clock by one tick. */
    public void tick() {
        raft.tick();
    }

    /** Campaigns now instead of waiting for the election timeout. */
    public void campaign() {
        raft.campaign();
    }

    public ProposeResult propose(Bytes data) {
        return raft.propose(List.of(Proposal.of(data)));
    }

    public ProposeResult propose(ConfChange change) {
        return raft.propose(List.of(Proposal.of(change)));
    }

    /** Submits several proposals at once. Either all or none are accepted. */
    public ProposeResult propose(List<Proposal> proposals) {
        return raft.propose(proposals);
    }

    /**
     * Applies a membership change. Call this when the application reaches the change while it applies committed
     * entries. Returns the new configuration, which is used for elections and commitment from now on.
     *
     * @throws IllegalStateException if the change is invalid. A leader with {@code validateConfChanges} never appends
     *     such a change.
     */
    public Configuration applyConfChange(ConfChange change) {
        loop.changeApplied();
        return raft.applyConfChange(change);
    }

    /**
     * Processes a message from another node, or a promise that this node addressed to itself. Pass such a promise only
     * after the state that it depends on is durable.
     *
     * @throws IllegalArgumentException if the message is addressed to another node
     */
    public Stepped step(Message message) {
        if (message.isResponse() && !raft.knows(message.from())) {
            return Stepped.UNKNOWN_PEER;
        }
        return raft.step(message) ? Stepped.TAKEN : Stepped.PROPOSAL_REFUSED;
    }

    /**
     * Requests the read index for a linearizable read. The result appears in {@link Ready#reads}, unless the request is
     * lost.
     */
    public void readIndex(Bytes context) {
        raft.readIndex(context);
    }

    /** Like {@link #readIndex}, but a leader that holds a valid lease responds without contacting a quorum. */
    public void readIndexUnderLease(Bytes context) {
        raft.readIndexUnderLease(context);
    }

    /**
     * Starts a roll call, which checks which members are reachable from the leader. {@link #present} lists the members
     * that have responded since the roll call started. Messages can be lost, so a caller that waits for a member should
     * repeat the call.
     *
     * @param context is returned in {@link Ready#reads}, where the application should ignore it
     * @return the ID of the roll call, or zero if this node is not the leader
     */
    public long callRoll(Bytes context) {
        return raft.callRoll(context);
    }

    /**
     * Returns the members that responded to this roll call or a later one, including the leader. The list is empty if
     * this node is not the leader.
     */
    public List<NodeId> present(long call) {
        return raft.present(call);
    }

    /** Whether this node is the leader and would reject a membership change because another may be in progress. */
    public boolean isChanging() {
        return raft.isChanging();
    }

    /** Asks the leader, which may be this node, to transfer leadership to a member. */
    public void transferLeadership(NodeId to) {
        raft.transferLeadership(to);
    }

    /** Makes a leader a follower in the same term. The other voters elect a new leader after their election timeout. */
    public void stepDown() {
        raft.stepDown();
    }

    /** Makes a follower forget its leader. Use it when the application knows that the leader is gone. */
    public void forgetLeader() {
        raft.forgetLeader();
    }

    public boolean hasReady() {
        return !raft.outputs().isEmpty()
                || raft.isSendDue()
                || log.hasUnstable()
                || log.hasCommitted()
                || !raft.isAs(handedOut)
                || !raft.isAs(softHandedOut);
    }

    /** Returns all pending work. The core treats that work as in progress and does not return it again. */
    public Ready ready() {
        loop.checkCompaction();
        raft.sendDue();
        SoftState soft = raft.isAs(softHandedOut) ? softHandedOut : new SoftState(raft.leader(), raft.role());
        @Nullable SoftState softChanged = soft.equals(softHandedOut) ? null : soft;
        HardState hard = raft.isAs(handedOut) ? handedOut : raft.hardState();
        @Nullable HardState hardChanged = hard.equals(handedOut) ? null : hard;
        Snapshot snapshot = log.takeSnapshot();
        List<Entry> entries = log.takeUnstable();
        boolean mustSync =
                !entries.isEmpty() || hard.term() != handedOut.term() || !Objects.equals(hard.vote(), handedOut.vote());
        softHandedOut = soft;
        handedOut = hard;
        Ready.Ticket ticket =
                new Ready.Ticket(hard.term(), log.lastUnstable(), snapshot == null ? null : snapshot.last());
        return new Ready(
                softChanged,
                hardChanged,
                entries,
                snapshot,
                raft.outputs().takeMessages(),
                raft.outputs().takePromises(),
                log.takeCommitted(),
                raft.outputs().takeReads(),
                mustSync,
                ticket);
    }

    /**
     * Reports that a {@link Ready} is durable, and that the state machine has installed its snapshot, if it had one.
     */
    public void persisted(Ready.Ticket ticket) {
        loop.checkStored(ticket, raft.term());
        raft.persisted(ticket);
    }

    /**
     * Reports that the state machine has applied these entries. Report entries in the order in which they were handed
     * out.
     */
    public void applied(List<Entry> entries) {
        loop.checkApplied(entries);
        raft.applied(entries);
    }

    /**
     * Reports that a whole {@link Ready} is done, for applications that process it synchronously. Call this after the
     * entries are durable and applied, and after the messages and the promises to other nodes have been sent.
     */
    public void advance(Ready ready) {
        loop.checkAdvancedOnce(ready);
        loop.checkStored(ready.ticket(), raft.term()); // before this node counts its own acknowledgement
        loop.advanced(ready);
        for (Message promise : ready.promises()) {
            if (promise.to().equals(promise.from())) {
                raft.step(promise);
            }
        }
        persisted(ready.ticket());
        applied(ready.committed());
    }

    public void reportSnapshot(NodeId to, boolean delivered) {
        raft.reportSnapshot(to, delivered);
    }

    public void reportUnreachable(NodeId to) {
        raft.reportUnreachable(to);
    }

    /**
     * Reports that a long message from a peer is still arriving, so that its heartbeats or their responses cannot. If
     * the peer is the leader, this node restarts its election timer and responds as it does to a heartbeat. If this node
     * is the leader, the peer counts as active for CheckQuorum.
     */
    public void reportReceiving(NodeId from) {
        raft.reportReceiving(from);
    }

    public Role role() {
        return raft.role();
    }

    public @Nullable NodeId leader() {
        return raft.leader();
    }

    public long term() {
        return raft.term();
    }

    public long commit() {
        return log.commit();
    }

    /** Returns the index of the last entry in the log, which may not be durable yet. */
    public long lastIndex() {
        return log.lastIndex();
    }

    /** Returns the index of the last entry that the state machine has applied. */
    public long applied() {
        return log.applied();
    }

    /** Returns the configuration as of the last applied entry. */
    public Configuration configuration() {
        return raft.configuration();
    }

    /** Returns the term of the entry at an index, or zero if this node does not have the entry. */
    public long termAt(long index) {
        return log.termAt(index);
    }

    /** Returns the last entry of the snapshot that is being installed, or null if no snapshot is pending. */
    public @Nullable EntryId restoring() {
        return log.pendingSnapshot();
    }

    public boolean isRestoring() {
        return restoring() != null;
    }

    /** Returns the entries in {@code [from, to)}. This node must have all of them. */
    public List<Entry> entries(long from, long to) {
        return log.slice(from, to, Long.MAX_VALUE);
    }

    public Status status() {
        return raft.status();
    }

    /** Overrides the randomized election timeout, for tests. */
    void setElectionTimeout(int ticks) {
        raft.setElectionTimeout(ticks);
    }

    /**
     * Whether the leader has been silent for an election timeout. Only a node that cannot campaign, such as a learner,
     * keeps its leader for that long.
     */
    public boolean isLeaderSilent() {
        return raft.isLeaderSilent();
    }

    /** Returns the target of this leader's leadership transfer, or null. */
    public @Nullable NodeId transferee() {
        return raft.transferee();
    }
}
