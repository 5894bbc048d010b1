package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reports a full or hung disk to the other members, any of which may become the leader. Such a node still responds to
 * heartbeats, and it does not lag in an idle cluster, so a leader could otherwise make its quorum depend on it. Only
 * the node loop may call {@link #tick}.
 */
final class DiskTroubleReporter {
    private static final int MILLIS_MAX = 500;
    private static final int PAUSE_TICKS = 3;

    private final RaftNode node;
    private final HostedService service;
    private final Wire wire;
    private final Set<NodeId> inFlight = ConcurrentHashMap.newKeySet();
    private long unwritableTicks;

    DiskTroubleReporter(RaftNode node, HostedService service, Wire wire) {
        this.node = node;
        this.service = service;
        this.wire = wire;
    }

    void tick(long now, DiskSpace space) {
        if (!space.isExhausted() && !node.isDiskFull() && !node.isDiskHung()) {
            unwritableTicks = 0;
        } else if (unwritableTicks++ % PAUSE_TICKS == 0) {
            service.voterChanges().reportUnwritable(now, node.identity());
            reportTo(node.addresses());
        }
    }

    /** Sends each report on its own thread, so that an unreachable member does not delay the others. */
    private void reportTo(AddressBook members) {
        members.contacts().forEach((member, contact) -> {
            if (!member.equals(node.id()) && Address.isOne(contact.address()) && inFlight.add(member)) {
                Thread thread = new Thread(() -> send(member, contact.address()), "disk-report");
                thread.setDaemon(true);
                thread.start();
            }
        });
    }

    private void send(NodeId member, String address) {
        try {
            Roster.reportUnwritable(Address.parse(address), wire, MILLIS_MAX, node.identity());
        } catch (IOException unreachable) {
            // A later tick repeats the report while the trouble lasts.
        } finally {
            inFlight.remove(member);
        }
    }
}
