package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Restoration;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node with an empty disk a member of a cluster.
 *
 * <p>An operator must first have added the node to the cluster. The node gets the cluster ID from the members and
 * generates a random incarnation for its disk. It commits that incarnation to the log before it participates in Raft. A
 * member's incarnation can be set only once. A node that reuses the ID with a different or wiped disk is therefore
 * rejected, both here and by every member that has applied the entry.
 *
 * <p>Admitting the node is safe even if it granted votes or acknowledged entries while it had an earlier disk. The
 * entry with its new incarnation is committed by a majority that does not include the node. So the node's vote cannot
 * elect a candidate that lacks this entry or any entry before it.
 */
final class ClusterJoin {
    private static final long PATIENCE_NANOS = Duration.ofSeconds(20).toNanos();

    /**
     * A delay that is long enough for all members to apply a change after one of them has acknowledged it to a client.
     */
    private static final long SETTLING_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    private final HostConfig config;

    ClusterJoin(HostConfig config) {
        this.config = config;
    }

    /** Determines the identity with which to format the empty disk. */
    Identity identity(TcpTransport transport) throws IOException {
        long incarnation = new SecureRandom().nextLong() & Long.MAX_VALUE;
        if (!config.joins()) {
            requireFirst(Discovery.at(config.others(), config.wire()));
            requireNotCalled(transport);
            return new Identity(config.firstClusterId(), config.nodeId(), incarnation);
        }
        return welcome(newest -> new Identity(newest.from().clusterId(), config.nodeId(), incarnation))
                .self();
    }

    /**
     * Checks that no other cluster runs at these addresses, and that no member knows an earlier incarnation of this
     * node.
     */
    private void requireFirst(Discovery discovery) throws IOException {
        for (Map.Entry<Address, Roster> answer : discovery.answers().entrySet()) {
            Identity there = answer.getValue().from();
            Contact known = answer.getValue().membership().addresses().get(config.nodeId());
            if (there.clusterId() != config.firstClusterId()) {
                throw new IOException(
                        "node " + there.nodeId() + " at " + answer.getKey() + " belongs to a cluster that was "
                                + (isRestored(answer.getValue())
                                        ? "restored from a backup. "
                                        : "created with different addresses. ")
                                + howToEnter(discovery.of(there.clusterId()), known));
            }
            if (known == null || known.incarnation() != 0) {
                throw new IOException(config.data() + " is empty, but node " + config.id()
                        + (known == null ? " was removed from" : " has been part of") + " the cluster. " + again()
                        + ". Node " + there.nodeId() + " of that cluster is running at " + answer.getKey());
            }
        }
    }

    private static boolean isRestored(Roster member) {
        return member.membership().index() >= Restoration.GAP;
    }

    /** Returns the instructions for becoming a member of a cluster that has the given contact for this node's ID. */
    private String howToEnter(Discovery cluster, @Nullable Contact known) throws IOException {
        String join = "use " + config.remedies().joinOption();
        if (known == null) {
            return "To enter that cluster, add node " + config.id() + " to it, and " + join;
        } else if (known.incarnation() != 0) {
            return config.isAt(known.address())
                    ? "Node " + config.id() + " has been part of that cluster. " + again()
                    : "That cluster has another node " + config.id() + ", so check "
                            + config.remedies().membersOption();
        }
        return cluster.isOfMajority() ? "To enter that cluster, " + join : withoutMajority(newest(cluster));
    }

    /** Returns the instructions for a cluster that cannot admit a node. It may be waiting for this node as one of its founders. */
    private String withoutMajority(Roster member) {
        String problem = "No majority of the cluster's voters responds, so no node can join. ";
        if (member.membership().addresses().contacts().values().stream()
                .anyMatch(contact -> contact.incarnation() != 0)) {
            return problem + "Start the other voters first";
        }
        return problem
                + (isRestored(member)
                        ? "Restore the same backup with the same arguments into an empty directory for node "
                                + config.id()
                        : "Start this node as a founder, with an empty directory and the addresses "
                                + Discovery.addresses(member.membership().addresses()));
    }

    /** Checks that no member of an existing cluster tries to reach a founder that has no other founders to query. */
    private void requireNotCalled(TcpTransport transport) throws IOException {
        Address member =
                config.others().isEmpty() ? transport.awaitCaller(config.nodeId(), RivalCluster.LISTENING_TIME) : null;
        if (member != null) {
            throw new IOException(config.data() + " is empty, but node " + config.id()
                    + " is a member of the cluster of the node at " + member + ". " + again());
        }
    }

    /**
     * Registers this node's incarnation with the cluster, waits until a member has applied it, and returns that member's
     * membership.
     */
    Snapshot introduce(Identity self, HostedService service) throws IOException {
        long start = System.nanoTime();
        String last = null;
        while (System.nanoTime() - start < PATIENCE_NANOS) {
            JoinState welcome = welcome(newest -> self);
            if (welcome.contact().incarnation() == self.incarnation()) {
                return welcome.newest().membership();
            }
            last = service.registerBeforeStart(
                    welcome.contact().withIncarnation(self.incarnation()), welcome.discovery());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        JoinState end = welcome(newest -> self);
        throw new IOException("node " + config.id() + " cannot join: no leader responded in time; last outcome: " + last
                + (end.discovery().isOfMajority() ? "" : ". " + withoutMajority(end.newest())));
    }

    private Roster newest(Discovery discovery) throws IOException {
        return discovery.newest().orElseThrow(() -> new IOException(describeSilence(discovery)));
    }

    private String describeSilence(Discovery discovery) {
        boolean isAlone = config.others().isEmpty();
        String silences = isAlone ? "" : String.join("; ", discovery.silences()) + ". ";
        String option = config.remedies().membersOption();
        return "node " + config.id() + " cannot join: no member responded; " + silences + config.data()
                + " has no data, so if this node has run before, mount its directory or move it back."
                + " Only to create a new, empty cluster, start each founder once "
                + config.remedies().withoutJoin()
                + (isAlone ? ". To join a cluster, add the address of a running member to " + option : "");
    }

    /**
     * The result of querying the members.
     *
     * @param self the identity of this node
     * @param newest the response of the member with the highest applied index
     * @param contact this node's contact details in that response
     */
    private record JoinState(Identity self, Discovery discovery, Roster newest, Contact contact) {}

    /**
     * Queries the members. If their responses prevent this node from joining, this method retries briefly, because the
     * responses may be out of date.
     */
    private JoinState welcome(Function<Roster, Identity> who) throws IOException {
        long start = System.nanoTime();
        while (true) {
            try {
                Discovery discovery = Discovery.at(config.others(), config.wire());
                Roster newest = newest(discovery);
                Identity self = who.apply(newest);
                return new JoinState(self, discovery, newest, contact(self, discovery, newest));
            } catch (IOException e) {
                if (System.nanoTime() - start > SETTLING_NANOS) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Returns this node's contact details as known to the cluster, or throws if they prevent the node from joining. */
    private Contact contact(Identity self, Discovery discovery, Roster newest) throws IOException {
        for (Roster roster : discovery.answers().values()) {
            if (roster.from().clusterId() != self.clusterId()) {
                throw new IOException("node " + config.id() + " belongs to cluster " + self.clusterId()
                        + ", but a node of another cluster responded: " + roster.from());
            }
        }
        Contact contact = newest.membership().addresses().get(config.nodeId());
        if (contact == null) {
            throw new IOException("node " + config.id() + " is not a member yet; add it first: "
                    + config.remedies().add(discovery));
        }
        if (!config.isAt(contact.address())) {
            throw new IOException("node " + config.id() + " was added with the address " + contact.address() + ", not "
                    + config.listen());
        }
        if (contact.incarnation() != 0 && contact.incarnation() != self.incarnation()) {
            throw new IOException("node " + config.id() + " previously joined with a different disk than "
                    + config.data() + ". " + again());
        }
        return contact;
    }

    private String again() {
        return "The votes and entries that it acknowledged were lost with its disk. If the original directory still exists, mount it or move it back. Otherwise, replace the node. "
                + config.remedies().lostDisk();
    }
}
