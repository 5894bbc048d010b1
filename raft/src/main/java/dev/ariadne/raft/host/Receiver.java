package dev.ariadne.raft.host;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Receives messages and events from the transport. Its methods are called on several threads. */
@FunctionalInterface
public interface Receiver {
    /**
     * Called for each incoming message.
     *
     * @param from the peer on whose connection the message arrived; its node ID equals the sender in the message
     */
    void receive(Identity from, Message message);

    /** Called repeatedly while a message takes long to arrive, because no other message from the peer can pass it. */
    default void receiving(Identity from) {}

    /** Called when the outgoing connection to a peer has closed. Messages in flight may have been lost. */
    default void disconnected(NodeId peer) {}

    /** Returns the membership as of the last applied entry, for {@link Roster} requests, or null if it is unknown. */
    default @Nullable Snapshot membership() {
        return null;
    }

    /**
     * Returns the last vote or acknowledgement that this node has seen from {@code other}, or null if it is unknown.
     * The other node requests this information when it is about to start.
     */
    default @Nullable Promised promisedBy(Identity other) {
        return null;
    }

    /**
     * Called when a peer that is not in the membership connects, and would accept a connection at the given address.
     * Returns a one-line reason to reject the peer, or null.
     */
    @Internal
    default @Nullable String objectionToNonMember(Identity peer, Address address) {
        return null;
    }

    /** Runs the trial that a slow leader has requested, and returns whether this node has passed it. */
    @Internal
    default boolean runTrial(QuorumTrial trial) {
        return false;
    }

    /** Called when a member asks this node to commit the member's incarnation. */
    @Internal
    default void registrationRequested(Identity member) {}

    /** Called repeatedly while a member has a full or hung disk. */
    @Internal
    default void unwritableReported(Identity member) {}

    /** Returns the response to a {@link FormatQuery}. */
    @Internal
    default int formatMax() {
        return AddressBook.FORMAT_MAX;
    }

    /** Returns the response to a {@link DigestQuery}, or null if this node has no digests. */
    @Internal
    default DigestQuery.@Nullable Digests exchangeDigests(DigestQuery.Digests other) {
        return null;
    }

    /** Returns the response to a {@link SettingsQuery}. */
    @Internal
    default String sharedSettings() {
        return "";
    }
}
