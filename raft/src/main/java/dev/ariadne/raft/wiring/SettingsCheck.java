package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.SettingsQuery;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Warns if the {@linkplain HostedService#sharedSettings shared settings} of this node differ from those of its leader.
 * If any two members differ, at least one of them differs from the leader. Only one thread may use this class.
 */
final class SettingsCheck {
    private static final int QUERY_MILLIS_MAX = 500;

    private final HostConfig config;
    private final String own;
    private final Consumer<String> warnings;
    private @Nullable NodeId compared;

    SettingsCheck(HostConfig config, String own, Consumer<String> warnings) {
        this.config = config;
        this.own = own;
        this.warnings = warnings;
    }

    /** Queries the leader if it has changed. The call may block. */
    void compareWith(@Nullable NodeId leader, AddressBook members) {
        Contact contact = leader == null || leader.equals(config.nodeId()) ? null : members.get(leader);
        if (leader == null || contact == null) {
            compared = null;
        } else if (!own.isEmpty() && !leader.equals(compared) && Address.isOne(contact.address())) {
            compare(leader, Address.parse(contact.address()));
        }
    }

    private void compare(NodeId leader, Address address) {
        try {
            String other = SettingsQuery.ask(address, config.wire(), QUERY_MILLIS_MAX);
            compared = leader;
            if (!other.isEmpty() && !other.equals(own)) {
                warnings.accept(
                        "this node has the settings '" + own + "', but its leader, node " + leader + ", has '" + other
                                + "'; different values can cause lost writes or stale reads, so use the same values on all nodes");
            }
        } catch (IOException unreachable) {
            // The next call repeats the query.
        }
    }
}
