package dev.ariadne.raft.core;

import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event inside the Raft core, for tracing, metrics and test oracles. The core does not write log messages. */
public sealed interface RaftEvent {
    // Terms and roles.

    /** The node entered a role. The role, the term or both may be the same as before. */
    record RoleChanged(Role role, long term, @Nullable NodeId leader) implements RaftEvent {}

    /** A follower learned or forgot the leader of its term. */
    record LeaderChanged(long term, @Nullable NodeId leader) implements RaftEvent {}

    /** A message arrived with a term higher than {@code own}. */
    record HigherTermSeen(Message message, long own) implements RaftEvent {}

    /** A message with a term lower than {@code own} was ignored. */
    record LowerTermIgnored(Message message, long own) implements RaftEvent {}

    /** The leader stepped down because it had not heard from a quorum for an election timeout. */
    record QuorumLost(long term) implements RaftEvent {}

    record ForgettingLeader(long term, NodeId leader) implements RaftEvent {}

    /** A request to forget the leader was ignored, because the leader may be serving reads under a lease. */
    record ForgettingRefused() implements RaftEvent {}

    // Elections.

    record CampaignStarted(long term) implements RaftEvent {}

    /** The node cannot campaign because it is not a voter or has a pending snapshot. */
    record CampaignImpossible() implements RaftEvent {}

    /** The node must not campaign because a committed membership change is not applied yet. */
    record CampaignBlocked(long term) implements RaftEvent {}

    record VoteRequested(Message.RequestVote request, long term) implements RaftEvent {}

    /** The current campaign received a response from a voter, possibly this node. */
    record VoteReceived(NodeId from, boolean preVote, boolean granted, long term) implements RaftEvent {}

    record VotesCounted(boolean preVote, int granted, int refused) implements RaftEvent {}

    /**
     * The node granted or rejected a vote request. Its log ends at {@code last}, and it had voted for {@code vote} in
     * {@code term}.
     */
    record VoteJudged(
            Message.RequestVote request,
            boolean granted,
            EntryId last,
            @Nullable NodeId vote,
            long term) implements RaftEvent {}

    /** A vote request was ignored because the node has recently heard from a leader. */
    record VoteIgnored(
            Message.RequestVote request,
            EntryId last,
            @Nullable NodeId vote,
            long term,
            int remainingTicks) implements RaftEvent {}

    /** The node voted for a candidate, possibly itself. */
    record VoteCast(long term, NodeId candidate) implements RaftEvent {}

    // The log.

    /**
     * The node appended entries as a leader or a follower. Existing entries from the first new index on were discarded.
     */
    record Appended(Role role, List<Entry> entries) implements RaftEvent {}

    /** An entry from the leader conflicts with a local entry. The log is replaced from that index on. */
    record ConflictFound(long index, long existingTerm, long conflictingTerm) implements RaftEvent {}

    /**
     * Unstable entries were replaced, starting at index {@code from}. If {@code all} is true, no unstable entry was
     * kept.
     */
    record UnstableReplaced(long from, boolean all) implements RaftEvent {}

    /** The node rejected an append because its log does not contain {@code message.prev()}. */
    record AppendRejected(Message.AppendEntries message, long ownTerm) implements RaftEvent {}

    record Committed(long from, long to) implements RaftEvent {}

    /**
     * A storage acknowledgement was ignored, because the acknowledged entry is already durable or has been replaced by
     * an entry of term {@code currentTerm}.
     */
    record StorageAnswerOutdated(EntryId last, long currentTerm) implements RaftEvent {}

    /**
     * The entries in a storage acknowledgement were ignored, because the acknowledgement belongs to a {@link Ready} of
     * an older term.
     */
    record StorageAnswerOfOlderTerm(long term, long own) implements RaftEvent {}

    // Replication to followers.

    record RejectionReceived(Message.AppendEntriesResponse message) implements RaftEvent {}

    record ProgressDecreased(NodeId peer, ProgressView progress) implements RaftEvent {}

    /** The leader sent a snapshot, because the entries that the follower needs were compacted. */
    record SnapshotSent(
            NodeId to, Snapshot snapshot, long firstIndex, long commit, ProgressView before, ProgressView after)
            implements RaftEvent {}

    /** A follower no longer needs the snapshot that was in flight. */
    record SnapshotRecovered(NodeId peer, ProgressView progress) implements RaftEvent {}

    /** The application reported that a snapshot transfer succeeded or failed. */
    record SnapshotReported(NodeId to, boolean delivered, ProgressView progress) implements RaftEvent {}

    record PeerUnreachable(NodeId peer, ProgressView progress) implements RaftEvent {}

    record ProposalDropped(long term) implements RaftEvent {}

    // Snapshots.

    /**
     * A snapshot from the leader is about to replace the log. The other fields describe the log before the replacement.
     */
    record RestoreStarted(
            Snapshot snapshot, long commit, long applied, long applying, long offset, long handedOut, int unstable)
            implements RaftEvent {}

    /** A snapshot from the leader replaced the log. */
    record Restored(Snapshot snapshot) implements RaftEvent {}

    /** A snapshot was ignored because the log already covers it. The commit index may have advanced. */
    record SnapshotIgnored(Snapshot snapshot, long commit) implements RaftEvent {}

    // Membership and leadership transfer.

    record ConfigurationChanged(Configuration configuration) implements RaftEvent {}

    record ConfChangeRefused(ConfChange change, Configuration configuration, String reason) implements RaftEvent {}

    record AutoLeaveStarted(Configuration configuration) implements RaftEvent {}

    record TransferStarted(long term, NodeId to) implements RaftEvent {}

    /**
     * The leader sent TimeoutNow to the target of a leadership transfer.
     *
     * @param immediately whether the target's log was already up to date when the transfer was requested
     */
    record TimeoutNowSent(NodeId to, boolean immediately) implements RaftEvent {}

    record TimeoutNowReceived(long term, NodeId from) implements RaftEvent {}
}
