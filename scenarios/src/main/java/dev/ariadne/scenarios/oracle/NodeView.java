package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.Configuration;
import org.jspecify.annotations.Nullable;

/** The observed state of one node. One oracle maintains each field, and the others read it. */
final class NodeView {
    /** The log of the running node, or null while it is down. Maintained by {@link LogOracle}. */
    @Nullable
    LogModel log;

    /** Zero while the node is down. Maintained by {@link ElectionOracle}, as is {@link #role}. */
    long term;

    Role role = Role.FOLLOWER;

    /** Maintained by {@link CommitOracle}. */
    long commit;

    /** The configuration that the node's Raft core last reported. Maintained by {@link MembershipOracle}. */
    Configuration configuration = Configuration.EMPTY;

    boolean leads() {
        return role == Role.LEADER && term > 0;
    }
}
