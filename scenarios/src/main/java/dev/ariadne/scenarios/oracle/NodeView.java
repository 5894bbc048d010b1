package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node as the oracles have observed it. Each field is written by one oracle, and read by the others.
 */
final class NodeView {
    /** The log of the running node, or null while it is down. Maintained by {@link LogOracle}. */
    @Nullable
    LogModel log;

    /**
     * The node's term, or zero while the node is down. {@link ElectionOracle} maintains this field and {@link #role}.
     */
    long term;

    Role role = Role.FOLLOWER;

    /** The node's commit index, which {@link CommitOracle} maintains. */
    long commit;

    /** The configuration that the node's Raft core last reported. Maintained by {@link MembershipOracle}. */
    Configuration configuration = Configuration.EMPTY;

    boolean leads() {
        return role == Role.LEADER && term > 0;
    }
}
