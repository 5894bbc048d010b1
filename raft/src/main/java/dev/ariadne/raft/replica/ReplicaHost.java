package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.DigestCheck;
import dev.ariadne.raft.wiring.FormatUpgrade;
import dev.ariadne.raft.wiring.RaftSample;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The ports through which the service of a replica reaches its host, its clocks and its source of IDs. With an
 * implementation that has no threads, a simulator can control every input of the service.
 */
@Internal
public interface ReplicaHost {

    /** Returns monotonic nanoseconds. Any thread may call this method. */
    long now();

    /** Returns the time of day, in milliseconds since the epoch. */
    long wallClockMillis();

    /** Returns a name for a {@link RequestId} that no client has used before. */
    String newClientName();

    /** @param syncNanos receives the duration of each sync */
    RaftNode recover(StateMachine machine, Consumer<RaftEvent> events, LongConsumer syncNanos) throws IOException;

    /** Sends a message of the service itself to another node. */
    void send(Message message);

    /** Describes the problem with the connection to a peer, or returns null. */
    @Nullable
    String trouble(NodeId peer);

    /** Asks the member at an address to commit this node's incarnation. The call may block. */
    void register(Address member, Identity self) throws IOException;

    /** Returns whether the comparison of digests permits this node to report ready. */
    DigestCheck digestCheck();

    /** Returns an object that raises the format of the recovered node's cluster. */
    FormatUpgrade formatUpgrade();

    /** Returns the voter that could take over soonest from this leader. */
    Optional<NodeId> successor(long now);

    /** See {@link RaftSample#of}. */
    RaftSample sample(RaftNode node, @Nullable String failure, long fromNonMembers);
}
