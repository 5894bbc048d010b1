package dev.ariadne.raft.node;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.VoterChanges.Change;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to add, move or remove one member. The request states its intent, so a mistyped ID or a delayed
 * copy is rejected instead of changing another member. {@link VoterChanges} then checks that a quorum remains.
 */
@Internal
public sealed interface MemberChange {
    /** The reason why a request does not fit the current members. */
    enum Problem {
        ALREADY_A_MEMBER,
        ADDRESS_IN_USE,
        NOT_A_MEMBER,
        OTHER_INCARNATION,
        ONLY_VOTER
    }

    /** A rejection, whose message names a safe next step. */
    record Objection(Problem problem, String message) {}

    NodeId member();

    /** Returns why the leader must reject this request, or null. Call this immediately before proposing the change. */
    @Nullable
    Objection objection(Configuration configuration, AddressBook addresses);

    /** Returns the change to propose for a request without an objection. */
    Change toChange(AddressBook addresses);

    /** Adds a learner. Repeating the request is harmless, and it never changes the address of a member. */
    record Add(NodeId member, Contact contact) implements MemberChange {
        @Override
        public @Nullable Objection objection(Configuration configuration, AddressBook addresses) {
            Contact known = addresses.get(member);
            if (known != null && !known.address().equals(contact.address())) {
                return new Objection(
                        Problem.ALREADY_A_MEMBER,
                        "node " + member + " is already a member at " + known.address()
                                + "; choose an unused ID for a new node, or move this member instead");
            } else if (configuration.isVoter(member) && !contact.toVote()) {
                return new Objection(
                        Problem.ALREADY_A_MEMBER,
                        "node " + member + " is already a voter; choose an unused ID for a new learner");
            }
            return objectionToAddress(member, contact.address(), addresses);
        }

        @Override
        public Change toChange(AddressBook addresses) {
            return Change.of(addresses.get(member) == null ? Kind.ADD_LEARNER : Kind.UPDATE, member, contact);
        }
    }

    /**
     * Changes the address of a member, which keeps its role and its incarnation.
     *
     * @param expected if not null, the incarnation and the address that the member must have before its move
     */
    record Move(NodeId member, String address, @Nullable Contact expected) implements MemberChange {
        public Move(NodeId member, String address) {
            this(member, address, null);
        }

        /** The new address is accepted too, because an earlier attempt at this request may have succeeded. */
        private boolean isExpected(Contact known) {
            return expected == null
                    || (known.incarnation() == expected.incarnation()
                            && List.of(expected.address(), address).contains(known.address()));
        }

        @Override
        public @Nullable Objection objection(Configuration configuration, AddressBook addresses) {
            Contact known = addresses.get(member);
            if (known == null) {
                return notAMember(member, configuration);
            } else if (!isExpected(known)) {
                return new Objection(
                        Problem.OTHER_INCARNATION,
                        "node " + member
                                + " has joined, moved or been replaced in the meantime; list the members, and check its address");
            }
            return objectionToAddress(member, address, addresses);
        }

        @Override
        public Change toChange(AddressBook addresses) {
            Contact known = Objects.requireNonNull(addresses.get(member));
            return Change.of(Kind.UPDATE, member, new Contact(address, known.incarnation(), known.toVote()));
        }
    }

    /**
     * Removes a member.
     *
     * @param incarnation if present, the incarnation that the member must have; zero for a member that has never started
     */
    record Remove(NodeId member, OptionalLong incarnation) implements MemberChange {
        @Override
        public @Nullable Objection objection(Configuration configuration, AddressBook addresses) {
            Contact known = addresses.get(member);
            long current = known == null ? 0 : known.incarnation();
            if (!configuration.members().contains(member)) {
                return notAMember(member, configuration);
            } else if (incarnation.isPresent() && incarnation.getAsLong() != current) {
                return new Objection(
                        Problem.OTHER_INCARNATION,
                        "node " + member + " has incarnation " + current + ", not " + incarnation.getAsLong()
                                + "; list the members, and check whether the node has already been replaced");
            } else if (configuration.voters().equals(List.of(member))) {
                return new Objection(
                        Problem.ONLY_VOTER, "node " + member + " is the only voter, so add another voter first");
            }
            return null;
        }

        @Override
        public Change toChange(AddressBook addresses) {
            return Change.of(Kind.REMOVE, member, null);
        }
    }

    private static Objection notAMember(NodeId member, Configuration configuration) {
        return new Objection(
                Problem.NOT_A_MEMBER,
                "node " + member + " is not a member; check the ID against the members " + configuration.members());
    }

    private static @Nullable Objection objectionToAddress(NodeId member, String address, AddressBook addresses) {
        for (Map.Entry<NodeId, Contact> other : addresses.contacts().entrySet()) {
            if (!other.getKey().equals(member) && other.getValue().address().equals(address)) {
                return new Objection(
                        Problem.ADDRESS_IN_USE,
                        "node " + other.getKey() + " is already a member at " + address
                                + "; choose another address, or first remove that node if it is permanently lost");
            }
        }
        return null;
    }
}
