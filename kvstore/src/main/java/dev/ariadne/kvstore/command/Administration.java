package dev.ariadne.kvstore.command;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** An administrative request to the cluster. All such requests are safe to retry. */
public sealed interface Administration extends Operation, KvRequest.Body {
    /**
     * Changes the membership. The result is {@link Result.MembersChanged} once the change has been applied. If the new
     * configuration would not have a responsive majority, nothing changes and the result is {@link Result.NoMajority}.
     *
     * @param contacts the contact details of the new members
     */
    record ChangeMembers(Transition transition, List<Single> changes, AddressBook contacts) implements Administration {
        public ChangeMembers {
            changes = List.copyOf(changes);
        }

        @Override
        public String toString() {
            return "ChangeMembers[" + transition + " " + Single.toString(changes) + "]";
        }
    }

    /**
     * Adds, moves or removes one member. The leader checks the request against its current members, and the result may
     * be {@link Result.ChangeRejected}.
     *
     * @param forced whether to skip the check for a responsive majority
     * @param fallback the request to send instead to a leader whose version does not know this request
     */
    @Internal
    record ChangeMember(MemberChange change, boolean forced, ChangeMembers fallback) implements Administration {}

    /** Promotes a learner to voter, but only if it has caught up. A lagging voter could block commits. */
    record Promote(NodeId learner) implements Administration {}

    /**
     * Asks the leader to transfer leadership to a voter. The request completes as soon as the leader has started the
     * transfer.
     */
    record TransferLeadership(NodeId to) implements Administration {}

    /** Reports a member's quota to another member, which responds with its own {@link Result.Quota}. */
    @Internal
    record ExchangeQuotas(NodeId sender, long bytes) implements Administration {
        public ExchangeQuotas {
            checkArgument(bytes > 0, "the quota must be positive, not %s", bytes);
        }
    }
}
