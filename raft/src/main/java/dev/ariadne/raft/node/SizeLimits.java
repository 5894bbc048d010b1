package dev.ariadne.raft.node;

import static dev.ariadne.raft.codec.MessageCodec.FRAME_BYTES_MAX;

import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;

/** Keeps every message within one frame and every log append within one array, regardless of the configuration. */
final class SizeLimits {
    /** Leaves space for the other fields of an AppendEntries message with one entry. */
    static final int PROPOSAL_BYTES_MAX = FRAME_BYTES_MAX - 128;

    /** Leaves half of a frame for the members and their addresses, which accompany every chunk of a snapshot. */
    static final int CHUNK_BYTES_MAX = FRAME_BYTES_MAX / 2;

    private static final int ADDRESS_BOOK_BYTES_MAX = FRAME_BYTES_MAX / 8;
    private static final int CHANGES_MAX = 1 << 16;

    /** The core measures a batch with {@code Entry.size}, and a small entry is up to five times as large in a frame. */
    private static final long BATCH_BYTES_MAX = FRAME_BYTES_MAX / 8;

    /** All entries that wait for the disk can become one append. */
    private static final long UNWRITTEN_BYTES_MAX = 1 << 30;

    private SizeLimits() {}

    /** Whether the proposal is too large to be replicated in a cluster with the given members. */
    static boolean isTooLarge(Proposal proposal, AddressBook members) {
        ConfChange change = proposal.change();
        if (change == null) {
            return proposal.data().length() > PROPOSAL_BYTES_MAX;
        }
        long contactBytes = change.context().remaining();
        return change.changes().size() > CHANGES_MAX
                || (contactBytes > 0
                        && contactBytes + RecordCodec.encode(members).length() > ADDRESS_BOOK_BYTES_MAX);
    }

    /** Lowers the limits that exceed what the transport or the log can carry. */
    static Limits cap(Limits limits) {
        return new Limits(
                Math.min(limits.messageBytes(), BATCH_BYTES_MAX),
                limits.inflightMessages(),
                Math.min(limits.inflightBytes(), UNWRITTEN_BYTES_MAX),
                limits.applyBytes(),
                Math.min(limits.uncommittedBytes(), UNWRITTEN_BYTES_MAX));
    }
}
