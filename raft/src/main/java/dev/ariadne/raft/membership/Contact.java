package dev.ariadne.raft.membership;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The address and identity of a member.
 *
 * @param address the transport address; not interpreted by this package
 * @param incarnation the incarnation of the member's disk, which prevents a node that lost its disk from being mistaken
 *     for the original member. If 0, the first node that connects with the member's ID is accepted as the member.
 * @param toVote whether the member is a learner that should be promoted to voter once it has caught up
 */
public record Contact(String address, long incarnation, boolean toVote) {
    public Contact {
        checkArgument(incarnation >= 0, "negative incarnation %s", incarnation);
    }

    /** Creates the contact of a member that is not waiting for promotion. */
    public Contact(String address, long incarnation) {
        this(address, incarnation, false);
    }

    /** Returns a copy with the given incarnation. */
    public Contact withIncarnation(long known) {
        return new Contact(address, known, toVote);
    }

    /** Returns a copy that is no longer marked for promotion. */
    public Contact settled() {
        return new Contact(address, incarnation);
    }

    /**
     * Merges an update into this contact. An update that names a different incarnation than this contact's known
     * incarnation is ignored.
     */
    Contact after(Contact said) {
        if (incarnation == 0 || said.incarnation == incarnation) {
            return said;
        }
        return said.incarnation == 0 ? said.withIncarnation(incarnation) : this;
    }
}
