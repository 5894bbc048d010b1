package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.VoterChanges;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that serves requests. It passes the inputs of a {@link NodeHost} to its {@link RaftNode}. The
 * methods run on the node loop unless stated otherwise.
 */
public interface HostedService extends NodeLoop.Node {
    /** Handles a message that {@link RaftNode#mayReceive} permits. */
    void receive(long now, Message message);

    /** Reports that the host has dropped a message because its sender is not a recognized member. */
    default void droppedMessage() {}

    /** Notifies the service that a long message from a peer is still arriving. */
    default void receiving(NodeId peer) {}

    /** Handles a lost connection to a peer. */
    void disconnected(long now, NodeId peer);

    /**
     * Asks the cluster to commit the contact of this joining node, which includes its incarnation. The starting thread
     * repeats the call until a member has applied the contact.
     *
     * @return the outcome, for an error message
     * @throws IOException if another attempt cannot succeed
     */
    String registerBeforeStart(Contact own, Discovery cluster) throws IOException;

    /** Like {@link #registerBeforeStart}, for a running member. A background thread repeats this call, which may block. */
    void register(Contact own, Contact leader);

    /** Handles the {@link Roster#register} request of a node. */
    default void registrationRequested(long now, Identity member) {}

    /** Returns the guard of membership changes, to which the host reports full and hung disks. */
    VoterChanges<?> voterChanges();

    /** Describes the settings that must be equal on all members, or returns an empty string. Thread-safe. */
    default String sharedSettings() {
        return "";
    }

    /** Returns the digests of the state machine, or null if it has none. Any thread may call this, but only the loop may use the result. */
    @Nullable
    DigestHistory digests();

    /** Reports that this node has applied a higher format. */
    void formatRaised(int from, int to);

    /** Reports that the cluster has removed this node. A background thread calls this once. */
    void removed();
}
