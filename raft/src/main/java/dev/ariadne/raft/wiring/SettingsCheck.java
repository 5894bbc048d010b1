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
 * Settings change only at a start, so each process needs one comparison. Further queries would burden every new leader
 * when it is busiest. Only one thread may use this class.
 */
final class SettingsCheck {
    private static final int QUERY_MILLIS_MAX = 500;

    /** The number of calls to skip if the leader has not reported its settings. It may be overloaded, or run an older version. */
    private static final int PAUSE_CALLS = 30;

    private final HostConfig config;
    private final String own;
    private final Consumer<String> warnings;
    private boolean isCompared;
    private int callsToSkip;

    SettingsCheck(HostConfig config, String own, Consumer<String> warnings) {
        this.config = config;
        this.own = own;
        this.warnings = warnings;
    }

    /** Queries the leader if that is still necessary. The call may block. */
    void compareWith(@Nullable NodeId leader, AddressBook members) {
        if (isCompared || own.isEmpty() || leader == null || leader.equals(config.nodeId()) || callsToSkip-- > 0) {
            return;
        }
        callsToSkip = PAUSE_CALLS;
        Contact contact = members.get(leader);
        if (contact != null && Address.isOne(contact.address())) {
            compare(leader, Address.parse(contact.address()));
        }
    }

    private void compare(NodeId leader, Address address) {
        try {
            String other = SettingsQuery.ask(address, config.wire(), QUERY_MILLIS_MAX);
            isCompared = !other.isEmpty();
            if (isCompared && !other.equals(own)) {
                warnings.accept(
                        "this node has the settings '" + own + "', but its leader, node " + leader + ", has '" + other
                                + "'; different values can cause lost writes or stale reads, so use the same values on all nodes");
            }
        } catch (IOException unreachable) {
            // A later call repeats the query.
        }
    }
}
