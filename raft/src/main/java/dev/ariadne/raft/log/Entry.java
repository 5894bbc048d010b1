package dev.ariadne.raft.log;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.ConfChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the replicated log. It holds either data for the state machine or a membership change.
 *
 * @param data empty in the no-op entry that starts a leader's term (§8), and in a membership change
 * @param change the membership change; null in a normal entry
 */
public record Entry(EntryId id, Bytes data, @Nullable ConfChange change) {
    public Entry {
        checkArgument(id.index() > 0 && id.term() > 0, "an entry cannot have id %s", id);
        checkArgument(change == null || data.isEmpty(), "entry %s has data and changes the membership", id);
    }

    public static Entry normal(long term, long index, Bytes data) {
        return new Entry(new EntryId(term, index), data, null);
    }

    public long term() {
        return id.term();
    }

    public long index() {
        return id.index();
    }

    /** Returns the approximate encoded size in bytes, which counts against the size limits of messages and batches. */
    public long size() {
        long payload = payloadSize();
        return 4 + varint(id.term()) + varint(id.index()) + (payload == 0 ? 0 : 1 + varint(payload) + payload);
    }

    /** Returns the part of {@link #size} that comes from the proposal. */
    public long payloadSize() {
        return change == null ? data.length() : size(change);
    }

    /** The sum of the entries' {@link #payloadSize()}. */
    public static long payloadSize(List<Entry> entries) {
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.payloadSize();
        }
        return bytes;
    }

    /** A change that only leaves a joint configuration has size zero, because the leader itself proposes it. */
    private static long size(ConfChange change) {
        int context = change.context().remaining();
        return change.changes().isEmpty() && context == 0
                ? 0
                : 4 + 4L * change.changes().size() + context;
    }

    private static int varint(long value) {
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }
}
