package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Detects that this node has created a second cluster, because it is a founder that lost its directory and was
 * restarted with the arguments of its first start. The other founders in its list would report the loss, but a cluster
 * that grew from one node has none. Such a founder learns of its cluster only when a later member connects to it.
 *
 * <p>The node then stops. A {@link StopMarker} keeps it from serving after a restart, even if no member can reach it
 * at that time.
 */
final class RivalCluster {
    /** How long a sole founder listens before it creates a cluster. Members try to connect at least once per second. */
    static final Duration LISTENING_TIME = Duration.ofMillis(1_200);

    private static final int ANSWER_MILLIS_MAX = 2_000;

    private final HostConfig config;
    private final Identity self;

    RivalCluster(HostConfig config, Identity self) {
        this.config = config;
        this.self = self;
    }

    /**
     * Queries a connecting peer that is not in this node's membership. Returns the reason why this node must stop, or
     * null if the peer may be a new or former member of this node's own cluster.
     */
    @Nullable
    String check(Identity peer, Address address, AddressBook ours) {
        boolean isAlone = ours.contacts().size() == 1 && ours.get(self.nodeId()) != null;
        // A cluster that was restored from a backup has an ID of its own, which its wiped founder does not get again.
        boolean isRelated =
                peer.clusterId() == self.clusterId() || (isAlone && self.clusterId() == config.firstClusterId());
        if (config.joins() || !isRelated) {
            return null;
        }
        Roster roster;
        try {
            roster = Roster.ask(address, config.wire(), ANSWER_MILLIS_MAX);
        } catch (IOException unreachable) {
            return null; // the check is repeated when the peer connects again
        }
        AddressBook theirs = roster.membership().addresses();
        Contact expected = theirs.get(self.nodeId());
        boolean isRival = roster.from().equals(peer)
                && incarnation(theirs.get(peer.nodeId())) == peer.incarnation()
                && expected != null
                && expected.incarnation() != self.incarnation()
                && (isAlone || expected.incarnation() != 0)
                && !shareMember(ours, theirs);
        return isRival ? record(peer, address) : null;
    }

    /** Whether both books have the same disk for some member, which shows that they belong to one cluster. */
    private static boolean shareMember(AddressBook ours, AddressBook theirs) {
        return ours.contacts().entrySet().stream()
                .anyMatch(member -> member.getValue().incarnation() != 0
                        && member.getValue().incarnation() == incarnation(theirs.get(member.getKey())));
    }

    private static long incarnation(@Nullable Contact contact) {
        return contact == null ? 0 : contact.incarnation();
    }

    private String record(Identity peer, Address address) {

        String reason = "node " + peer.nodeId() + " at " + address + " belongs to a cluster in which node "
                + config.id() + " has another disk, so " + config.data()
                + " holds a second cluster, whose writes the first one lacks. Move the directory away. "
                + config.remedies().lostDisk();
        try {
            StopMarker.RIVAL_CLUSTER.write(config.data(), reason);
            return reason;
        } catch (IOException e) {
            return reason + " (" + FileErrors.line(e) + ")";
        }
    }
}
