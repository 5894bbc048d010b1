package dev.ariadne.raft.core;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;

/** A message between Raft nodes. Unless documented otherwise, it carries the current term of its sender (§5.1). */
public sealed interface Message {
    NodeId from();

    NodeId to();

    long term();

    /** Whether this message is a response. Responses are accepted only from members. */
    default boolean isResponse() {
        return false;
    }

    /**
     * A candidate's request for a vote or a pre-vote.
     *
     * @param term the term in which the candidate would lead; for a pre-vote, its current term plus one
     * @param last the last entry in the candidate's log (§5.4.1)
     */
    record RequestVote(NodeId from, NodeId to, long term, EntryId last, Campaign campaign) implements Message {
        public boolean isPreVote() {
            return campaign == Campaign.PRE_ELECTION;
        }
    }

    /**
     * The response to a {@link RequestVote}.
     *
     * @param term the term of the request if the vote is granted, otherwise the voter's term
     * @param committed in a rejection, the last entry that the voter knows to be committed; otherwise
     *     {@link EntryId#ZERO}. Without this information, a candidate could keep counting votes in an obsolete
     *     configuration whose voters always reject it.
     */
    record RequestVoteResponse(NodeId from, NodeId to, long term, boolean preVote, boolean granted, EntryId committed)
            implements Message {
        /** Creates a response without commit information. */
        public RequestVoteResponse(NodeId from, NodeId to, long term, boolean preVote, boolean granted) {
            this(from, to, term, preVote, granted, EntryId.ZERO);
        }

        @Override
        public boolean isResponse() {
            return true;
        }
    }

    /** Replicates {@code entries}, which follow {@code prev} in the leader's log (§5.3). An empty list is a probe. */
    record AppendEntries(NodeId from, NodeId to, long term, EntryId prev, List<Entry> entries, long commit)
            implements Message {
        public AppendEntries {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The response to {@link AppendEntries} or {@link InstallSnapshot}.
     *
     * @param index if accepted, the index up to which the follower's log matches the leader's; if rejected, the index
     *     that did not match
     * @param hint if rejected, the last entry of the follower that may match; if accepted, {@link EntryId#ZERO}
     */
    record AppendEntriesResponse(NodeId from, NodeId to, long term, boolean accepted, long index, EntryId hint)
            implements Message {
        @Override
        public boolean isResponse() {
            return true;
        }
    }

    /**
     * A heartbeat from the leader.
     *
     * @param commit the commit index, capped at the follower's match index
     * @param ticket the number of reads that the leader has queued in this term, all of which a response to this
     *     heartbeat confirms; zero if no read is pending
     * @param sent the leader's tick count when it sent the heartbeat; the follower only echoes it
     */
    record Heartbeat(NodeId from, NodeId to, long term, long commit, long ticket, long sent) implements Message {}

    /** The response to a {@link Heartbeat}. It echoes {@code ticket} and {@code sent}. */
    record HeartbeatResponse(NodeId from, NodeId to, long term, long ticket, long sent) implements Message {
        @Override
        public boolean isResponse() {
            return true;
        }
    }

    /** Sends a snapshot to a follower that needs entries which the leader has already compacted (§7). */
    record InstallSnapshot(NodeId from, NodeId to, long term, Snapshot snapshot) implements Message {}

    /** Makes the receiver start an election immediately, for a leadership transfer (§3.10 of the dissertation). */
    record TimeoutNow(NodeId from, NodeId to, long term) implements Message {}

    /** A request to transfer leadership to {@code transferee}, forwarded by a follower. */
    record TransferLeadership(NodeId from, NodeId to, long term, NodeId transferee) implements Message {}

    /** Proposals forwarded by a follower. They do not belong to a term, so the term is zero. */
    record Propose(NodeId from, NodeId to, List<Proposal> proposals) implements Message {
        public Propose {
            proposals = List.copyOf(proposals);
        }

        @Override
        public long term() {
            return 0;
        }
    }

    /** A follower's request for the read index of a linearizable read. The term is zero. */
    record ReadIndex(NodeId from, NodeId to, Bytes context) implements Message {
        @Override
        public long term() {
            return 0;
        }
    }

    /**
     * The response to a {@link ReadIndex}.
     *
     * @param index the read index. Once this entry is applied, the read sees every operation that completed before the
     *     read began.
     */
    record ReadIndexResponse(NodeId from, NodeId to, long term, long index, Bytes context) implements Message {
        @Override
        public boolean isResponse() {
            return true;
        }
    }

    /**
     * A chunk of a snapshot file. The {@code node} package splits and reassembles the file; the core never sees this
     * message.
     *
     * @param offset the position of the first byte of {@code data} in the file
     * @param size the size of the whole file, in bytes
     */
    record SnapshotChunk(NodeId from, NodeId to, long term, Snapshot snapshot, long offset, long size, Bytes data)
            implements Message {}

    /** Reports that the follower has {@code received} of the file's {@code size} bytes. The next chunk starts there. */
    record SnapshotChunkResponse(NodeId from, NodeId to, long term, EntryId last, long received, long size)
            implements Message {
        @Override
        public boolean isResponse() {
            return true;
        }
    }
}
