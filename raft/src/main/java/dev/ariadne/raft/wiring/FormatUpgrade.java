package dev.ariadne.raft.wiring;

import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FormatQuery;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import dev.ariadne.raft.node.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Raises the cluster's {@linkplain AddressBook#format format} when a service needs it, to the highest format that
 * all members understand. Until then, the log and the snapshots stay readable for older versions, so a rolling upgrade
 * can be reverted.
 *
 * <p>Safety does not depend on this class, because an older version stops at the entry that raises the format. To avoid
 * stopping a member, this class first queries all members for their formats. For a member that is down, it uses an
 * earlier response, which it collects in advance. It ignores a member that has never joined.
 *
 * <p>A member that {@linkplain HostConfig#holdsFormat holds the format} reports its stored format as its highest one.
 *
 * <p>Only the node loop may call the methods.
 */
public final class FormatUpgrade {
    /**
     * A member that keeps the format from being raised.
     *
     * @param isUnreachable true if the member's version is unknown, and false if that version is too old or the member holds the format
     */
    public record Obstacle(NodeId member, boolean isUnreachable) {}

    /** Queries the member at an address for its format. The call may block. */
    @FunctionalInterface
    public interface Query {
        FormatQuery.Response ask(Address member) throws IOException;
    }

    private static final List<Single> NO_CHANGE = List.of(new Single(Kind.UPDATE, null));

    private final RaftNode node;
    private final Outbox outbox;
    private final boolean holdsFormat;
    private final Query query;
    private final Executor background;
    private final Map<NodeId, FormatQuery.Response> responses;
    private final AtomicInteger runningQueries = new AtomicInteger();

    private long ticksSinceQueries;

    /** The members at the time of the latest queries. A saved response may be outdated, so the node also queries after each start. */
    private AddressBook queried = AddressBook.EMPTY;

    /** Whether the members have been queried since the waiting requests arrived. */
    private boolean isFresh;

    private int blockedTicks;

    /**
     * @param responses the latest response of each member, which the queries update
     * @param background runs the queries
     */
    public FormatUpgrade(
            RaftNode node,
            Outbox outbox,
            boolean holdsFormat,
            Query query,
            Map<NodeId, FormatQuery.Response> responses,
            Executor background) {
        this.node = node;
        this.outbox = outbox;
        this.holdsFormat = holdsFormat;
        this.query = query;
        this.responses = responses;
        this.background = background;
    }

    /** Returns whether this node holds the format or has recently met an obstacle. A service that can work without the format should not wait. */
    public boolean isBlocked() {
        return holdsFormat || blockedTicks > 0;
    }

    /**
     * Takes the next step. Call this on each tick.
     *
     * @param needed the format for which the service is waiting, or 0
     * @return the reason why the format cannot be raised, or null if the service should continue to wait
     */
    public @Nullable Obstacle tick(long now, int needed) {
        blockedTicks = Math.max(0, blockedTicks - 1);
        int current = node.addresses().format();
        if (current == AddressBook.FORMAT_MAX) {
            return null;
        }
        boolean isNeeded = needed > current;
        if (holdsFormat) {
            return isNeeded ? new Obstacle(node.id(), false) : null;
        }
        NodeId leader = node.leader();
        isFresh &= isNeeded;
        ticksSinceQueries++;
        boolean knowsMembers = node.termAt(node.applied()) == node.term();
        if (leader == null || !knowsMembers || runningQueries.get() > 0) {
            return null;
        }
        if (!isFresh) {
            if (isNeeded || ticksSinceQueries >= pauseTicks() || !queried.equals(node.addresses())) {
                isFresh = isNeeded;
                queryMembers();
            }
            return null;
        }
        int common = AddressBook.FORMAT_MAX;
        for (NodeId member : others()) {
            FormatQuery.Response response = response(member);
            if (response == null ? incarnation(member) != 0 : response.format() < needed) {
                isFresh = false;
                blockedTicks = 2 * node.electionTicks();
                return new Obstacle(member, response == null);
            }
            common = response == null ? common : Math.min(common, response.format());
        }
        propose(now, leader, new AddressBook(AddressBook.EMPTY.contacts(), common));
        return null;
    }

    /** Returns the interval of the queries that no request is waiting for. They never end, because a member may be downgraded. */
    private long pauseTicks() {
        return (others().stream().allMatch(this::isCurrent) ? 30L : 2L) * node.electionTicks();
    }

    private List<NodeId> others() {
        return node.addresses().contacts().keySet().stream()
                .filter(member -> !member.equals(node.id()))
                .toList();
    }

    private void queryMembers() {
        ticksSinceQueries = 0;
        queried = node.addresses();
        long clusterId = node.identity().clusterId();
        node.addresses().contacts().forEach((member, contact) -> {
            if (!member.equals(node.id()) && Address.isOne(contact.address())) {
                runningQueries.incrementAndGet();
                background.execute(() -> query(clusterId, member, contact.address()));
            }
        });
    }

    private void query(long clusterId, NodeId member, String address) {
        try {
            FormatQuery.Response response = query.ask(Address.parse(address));
            if (response.from().clusterId() == clusterId
                    && response.from().nodeId().equals(member)) {
                responses.put(member, response);
            }
        } catch (IOException unreachable) {
            // The member's previous response remains valid.
        } finally {
            runningQueries.decrementAndGet();
        }
    }

    private long incarnation(NodeId member) {
        Contact contact = node.addresses().get(member);
        return contact == null ? 0 : contact.incarnation();
    }

    /** Returns the last response of the member's current incarnation, or null. */
    private FormatQuery.@Nullable Response response(NodeId member) {
        FormatQuery.Response response = responses.get(member);
        long expected = incarnation(member);
        return response != null && (expected == 0 || expected == response.from().incarnation()) ? response : null;
    }

    private boolean isCurrent(NodeId member) {
        FormatQuery.Response response = response(member);
        return response != null && response.format() >= AddressBook.FORMAT_MAX;
    }

    /** Proposes the new format. The leader ignores the proposal during another membership change. */
    private void propose(long now, NodeId leader, AddressBook raised) {
        if (!node.isLeader()) {
            ConfChange change = new ConfChange.V2(
                    Transition.AUTO, NO_CHANGE, RecordCodec.encode(raised).buffer());
            outbox.send(new Message.Propose(node.id(), leader, List.of(Proposal.of(change))));
        } else if (!node.isChanging()) {
            node.propose(now, Transition.AUTO, NO_CHANGE, raised);
        }
    }
}
