package dev.ariadne.raft.core;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.ConfChange;
import org.jspecify.annotations.Nullable;

/**
 * A proposed log entry: either data for the state machine or a membership change.
 *
 * @param change the membership change; null for data
 */
public record Proposal(Bytes data, @Nullable ConfChange change) {
    /** The no-op proposal, which also replaces an invalid membership change. */
    static final Proposal EMPTY = of(Bytes.EMPTY);

    public Proposal {
        checkArgument(change == null || data.isEmpty(), "a proposal must not carry both data and a membership change");
    }

    public static Proposal of(Bytes data) {
        return new Proposal(data, null);
    }

    public static Proposal of(ConfChange change) {
        return new Proposal(Bytes.EMPTY, change);
    }

    Entry entry(long term, long index) {
        return new Entry(new EntryId(term, index), data, change);
    }
}
