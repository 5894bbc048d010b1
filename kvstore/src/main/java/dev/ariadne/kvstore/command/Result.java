package dev.ariadne.kvstore.command;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The result of an {@link Operation}. Most results come from the state machine when it applies a {@link Command}. */
public sealed interface Result {
    /**
     * A session was opened.
     *
     * @param session the session ID to use in later commands
     */
    record SessionOpened(long session) implements Result {
        public SessionOpened {
            checkArgument(session > 0, "session %s is not positive", session);
        }
    }

    /**
     * The result of a {@link KvOperation.Put}.
     *
     * @param revision the new revision of the key
     */
    record Written(long revision) implements Result {
        public Written {
            checkArgument(revision > 0, "revision %s is not positive", revision);
        }
    }

    /**
     * The result of a {@link KvOperation.Delete}.
     *
     * @param existed whether the key existed
     */
    record Deleted(boolean existed) implements Result {}

    /**
     * A compare-and-set found the expected value and set the new one.
     *
     * @param revision the new revision of the key
     */
    record Swapped(long revision) implements Result {
        public Swapped {
            checkArgument(revision > 0, "revision %s is not positive", revision);
        }
    }

    /**
     * A compare-and-set did not find the expected value and changed nothing.
     *
     * @param actual the current value, or null if the key is absent
     */
    record NotSwapped(@Nullable Bytes actual) implements Result {}

    /**
     * The key does not have the revision that {@link KvOperation.IfRevision} requires, and nothing changed.
     *
     * @param actual the current revision, or zero if the key is absent
     */
    record RevisionDiffers(long actual) implements Result {}

    /**
     * The result of a {@link KvOperation.Get}.
     *
     * @param value the value, or null if the key is absent
     * @param revision the revision of the key, or zero if the key is absent
     */
    record Value(@Nullable Bytes value, long revision) implements Result {}

    /** A key with its value and revision. */
    record Pair(Bytes key, Bytes value, long revision) {}

    /**
     * One page of a {@link KvOperation.Range}.
     *
     * @param pairs the pairs, in ascending key order
     * @param more whether more pairs follow this page
     * @param revision the applied index at which the page was read. A watch after this revision returns every later
     *     change.
     */
    record Page(List<Pair> pairs, boolean more, long revision) implements Result {
        public Page {
            pairs = List.copyOf(pairs);
        }
    }

    /**
     * A change that a log entry made to a key.
     *
     * @param value the new value, or null if the key was deleted
     * @param revision the index of the entry
     */
    record Change(Bytes key, @Nullable Bytes value, long revision) {}

    /**
     * The result of a {@link KvOperation.Watch}.
     *
     * @param changes the changes in the order in which they took effect; empty if the wait timed out
     * @param revision the revision after which the next watch should continue
     */
    record Changes(List<Change> changes, long revision) implements Result {
        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /**
     * The node no longer retains the changes that a watch requested. The client should read the range again and watch
     * after the revision of that read.
     *
     * @param oldest the revision after which the node still has all changes
     */
    record Forgotten(long oldest) implements Result {}

    /**
     * The session is unknown or was evicted. This entry had no effect, but an earlier attempt at the operation may have
     * taken effect.
     */
    record SessionExpired() implements Result {}

    /**
     * The session has already applied a later operation. This entry had no effect, but an earlier attempt at the
     * operation may have taken effect.
     */
    record Superseded() implements Result {}

    /** The membership change has been applied. */
    record MembersChanged() implements Result {}

    /**
     * The learner was not promoted, because it lags too far behind or has not responded recently.
     *
     * @param match the last log index that the learner is known to have
     * @param commit the leader's commit index
     */
    record NotCaughtUp(long match, long commit) implements Result {}

    /**
     * The membership was not changed, because the new configuration would not have a responsive majority. Such a
     * configuration could not commit anything, not even a change that reverts it.
     *
     * @param missing the voters of the new configuration that did not respond or have not caught up
     */
    record NoMajority(List<NodeId> missing) implements Result {
        public NoMajority {
            missing = List.copyOf(missing);
        }
    }

    /** The request of an {@link Administration.ChangeMember} does not fit the current members. */
    @Internal
    record ChangeRejected(MemberChange.Objection objection) implements Result {}

    /** The leader has started the leadership transfer. */
    record TransferBegun() implements Result {}

    /** The quota of the node that received an {@link Administration.ExchangeQuotas}. */
    @Internal
    record Quota(long bytes) implements Result {
        public Quota {
            checkArgument(bytes > 0, "the quota must be positive, not %s", bytes);
        }
    }
}
