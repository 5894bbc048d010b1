package dev.ariadne.raft.replica;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.wiring.FormatUpgrade;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a replica raises the format of its entries and snapshots. A new cluster does so at once. An existing
 * cluster waits until it needs the format, because it cannot return to an older version afterwards. Only the node loop
 * may use this class.
 */
final class Formats {
    /** The first format that has sessions. */
    static final int SESSIONS = 1;

    /** The first format in which a client cannot evict the recent sessions of other clients. */
    static final int PROTECTED_SESSIONS = 2;

    private final RaftNode node;
    private final FormatUpgrade upgrade;

    /** The reason why this node is trying to raise the format, or null. */
    private @Nullable String need;

    Formats(RaftNode node, FormatUpgrade upgrade) {
        this.node = node;
        this.upgrade = upgrade;
    }

    /**
     * Returns whether this node leads a new cluster whose format it has yet to raise. No member may register until
     * then, so that the cluster still counts as new after a crash. The first entries of the log cannot set the format,
     * because founders with different versions must create identical entries.
     */
    boolean isFounding() {
        AddressBook members = node.addresses();
        return members.format() < AddressBook.FORMAT_MAX
                && node.isLeader()
                && !upgrade.isBlocked()
                && members.contacts().values().stream().allMatch(contact -> contact.incarnation() == 0);
    }

    /**
     * Takes the next step.
     *
     * @param hasRequests whether commands with request IDs are waiting
     * @param isCrowded whether the sessions are approaching a limit
     * @return the reason why the waiting commands must be rejected, or null
     */
    @Nullable
    String tick(long now, boolean hasRequests, boolean isCrowded) {
        int format = node.addresses().format();
        boolean isRequired = hasRequests && format < SESSIONS;
        if (isRequired) {
            need = "execute was called";
        } else if (isFounding()) {
            need = "the cluster is new";
        } else {
            need = isCrowded && !upgrade.isBlocked() ? "the sessions are approaching their limit" : null;
        }
        FormatUpgrade.Obstacle obstacle = upgrade.tick(now, need == null ? 0 : format + 1);
        if (obstacle == null || !isRequired) {
            return null;
        }
        if (obstacle.member().equals(node.id())) {
            return "execute needs format " + SESSIONS + ", but this node holds format " + format
                    + ", so restart the members without holdFormat, or use submit";
        }
        return obstacle.isUnreachable()
                ? "the first call of execute must know that every member supports it, but node " + obstacle.member()
                        + " is unreachable, so start or remove it"
                : "node " + obstacle.member()
                        + " runs a version without execute or uses holdFormat, so upgrade, reconfigure or remove it, or use submit";
    }

    /** Explains the format that this node has just applied. */
    String whyRaised() {
        return need == null ? "another member requested it, and has logged the reason" : need;
    }
}
