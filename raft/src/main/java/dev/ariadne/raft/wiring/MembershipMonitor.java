package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.FailureListener;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A background thread that monitors this node's own membership. It has two tasks.
 *
 * <p>On an initial member, the thread commits the node's incarnation once there is a leader. Until then, only the peers
 * that have connected to the node know its incarnation.
 *
 * <p>If the node has no leader or has applied its own removal, the thread asks the other members whether the node is
 * still a member. This is necessary because the cluster stops contacting a node that it has removed.
 */
final class MembershipMonitor implements Closeable {
    private static final long PAUSE_MILLIS = 300;

    /**
     * The number of consecutive checks without a leader before the peers are queried. These checks take longer than
     * most elections.
     */
    private static final int ALONE_MAX = 8;

    /**
     * A node's current view of the cluster. A leader that has been silent for an election timeout counts as absent.
     *
     * @param membership the latest membership that this node knows, or null
     * @param pendingMoves the new contacts of the members that move in entries that this node has not applied yet
     */
    record ClusterView(@Nullable NodeId leader, @Nullable Snapshot membership, Map<NodeId, Contact> pendingMoves) {}

    private final Identity self;
    private final Wire wire;
    private final Supplier<@Nullable ClusterView> standing;
    private final BiConsumer<Contact, Contact> register;
    private final Runnable removed;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "membership-watch");

    /** The number of consecutive checks without a leader. */
    private int alone;

    /** The number of consecutive checks that found this node removed. */
    private int denials;

    /**
     * @param wire the connection settings for querying other nodes
     * @param standing queries this node; returns null if it does not respond
     * @param register see {@link HostedService#register}
     * @param removed runs once if the node has been removed
     * @param failures notified if this thread fails; the node must then stop
     */
    MembershipMonitor(
            Identity self,
            Wire wire,
            Supplier<@Nullable ClusterView> standing,
            BiConsumer<Contact, Contact> register,
            Runnable removed,
            FailureListener failures) {
        this.self = self;
        this.wire = wire;
        this.standing = standing;
        this.register = register;
        this.removed = removed;
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> failures.failed("membership-watch: " + bug, bug));
    }

    void start() {
        thread.start();
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void run() {
        try {
            while (!closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                ClusterView now = standing.get();
                if (now != null && now.membership() != null && isOver(now.leader(), now.membership())) {
                    removed.run();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOver(@Nullable NodeId leader, Snapshot membership) {
        Contact contact = membership.addresses().get(self.nodeId());
        alone = leader == null ? alone + 1 : 0;
        if (contact == null || alone > ALONE_MAX) {
            denials = isRemoved(membership) ? denials + 1 : 0;
            return denials > 1; // a single check may see a membership that is about to change
        }
        denials = 0;
        Contact leaderContact = leader == null ? null : membership.addresses().get(leader);
        if (leaderContact != null && contact.incarnation() == 0) {
            register.accept(contact.withIncarnation(self.incarnation()), leaderContact);
        }
        return false;
    }

    /**
     * Returns whether this node has been removed. That requires responses from a majority. The newest response must
     * also omit this node, and must be at least as recent as this node's own membership. A lagging minority might not
     * know yet that the node was added.
     */
    private boolean isRemoved(Snapshot membership) {
        Discovery discovery =
                Discovery.at(Discovery.addresses(membership.addresses()), wire).of(self.clusterId());
        return discovery.isOfMajority()
                && discovery.newest().map(Roster::membership).stream()
                        .anyMatch(newest -> newest.index() >= membership.index()
                                && newest.addresses().get(self.nodeId()) == null);
    }
}
