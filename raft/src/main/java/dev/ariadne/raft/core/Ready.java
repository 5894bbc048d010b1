package dev.ariadne.raft.core;

import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of work from the core. The application must:
 *
 * <ol>
 *   <li>Send {@code messages}. It may do so immediately.
 *   <li>Make {@code hardState}, {@code entries} and {@code snapshot} durable, in the order of the batches.
 *   <li>Only then send {@code promises}, pass the promises that are addressed to this node to {@link RawNode#step}, and
 *       pass the {@link #ticket} back to the core.
 *   <li>Apply {@code committed}. With asynchronous storage, these entries are already durable.
 * </ol>
 *
 * @param softState the new soft state, or null if it has not changed
 * @param hardState the new hard state, or null if it has not changed
 * @param entries the entries to append; they replace existing entries from the first new index on
 * @param snapshot a snapshot that replaces the whole log and the state machine's state; install it before
 *     {@code entries}
 * @param messages the messages that do not depend on durable state
 * @param promises the messages that may be sent only after this batch and all earlier ones are durable. Promises to
 *     this node are its own vote and its acknowledgement of its own entries. Like the votes and acknowledgements of any
 *     other node, they count only once they are durable.
 * @param reads the reads that may be served once their index is applied
 * @param mustSync whether entries, the term or the vote changed. If only the commit index changed, the write may be
 *     deferred.
 */
public record Ready(
        @Nullable SoftState softState,
        @Nullable HardState hardState,
        List<Entry> entries,
        @Nullable Snapshot snapshot,
        List<Message> messages,
        List<Message> promises,
        List<Entry> committed,
        List<ReadState> reads,
        boolean mustSync,
        Ticket ticket) {
    /** The state that need not be persisted: the known leader and this node's role. */
    public record SoftState(@Nullable NodeId leader, Role role) {}

    /**
     * The token to pass to {@link RawNode#persisted} when the batch is durable.
     *
     * @param term the core's term when it created the batch; an entry from a batch of an older term may have been
     *     replaced since
     * @param last the last unstable entry that was handed out in this batch or an earlier one
     * @param snapshot the last entry of the batch's snapshot
     */
    public record Ticket(
            long term, @Nullable EntryId last, @Nullable EntryId snapshot) {}

    /** Whether the batch has state to persist or promises to send. */
    public boolean hasStorageWork() {
        return hardState != null || !entries.isEmpty() || snapshot != null || !promises.isEmpty();
    }
}
