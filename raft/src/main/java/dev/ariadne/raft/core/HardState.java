package dev.ariadne.raft.core;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The state that a node must persist (figure 2, "persistent state").
 *
 * @param term the latest term that the node has seen
 * @param vote the candidate that it voted for in that term, or null
 * @param commit the highest index known to be committed. It may be stale after a crash, because the node can learn it
 *     again.
 */
public record HardState(long term, @Nullable NodeId vote, long commit) {
    public static final HardState INITIAL = new HardState(0, null, 0);

    public HardState {
        checkArgument(term >= 0 && commit >= 0, "negative hard state: term %s, commit %s", term, commit);
    }
}
