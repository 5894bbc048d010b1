package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.DigestCheck;
import dev.ariadne.raft.wiring.FormatUpgrade;
import dev.ariadne.raft.wiring.NodeHost;
import dev.ariadne.raft.wiring.RaftSample;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a replica's service to real threads, sockets, files and clocks.
 *
 * @param background runs the queries to the other members
 */
record ProductionHost(NodeHost host, Wire wire, Executor background) implements ReplicaHost {
    private static final int REGISTER_MILLIS_MAX = 500;

    @Override
    public long now() {
        return host.loop().now();
    }

    @Override
    public long wallClockMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public String newClientName() {
        return UUID.randomUUID().toString();
    }

    @Override
    public RaftNode recover(StateMachine machine, Consumer<RaftEvent> events, LongConsumer syncNanos)
            throws IOException {
        return host.recover(machine, host.transport(), events, syncNanos);
    }

    @Override
    public void send(Message message) {
        host.transport().send(message);
    }

    @Override
    public @Nullable String trouble(NodeId peer) {
        return host.transport().trouble(peer);
    }

    @Override
    public void register(Address member, Identity self) throws IOException {
        Roster.register(member, wire, REGISTER_MILLIS_MAX, self);
    }

    @Override
    public DigestCheck digestCheck() {
        return host.digestCheck();
    }

    @Override
    public FormatUpgrade formatUpgrade() {
        return host.formatUpgrade(background);
    }

    @Override
    public Optional<NodeId> successor(long now) {
        return host.successor(now);
    }

    @Override
    public RaftSample sample(RaftNode node, @Nullable String failure, long fromNonMembers) {
        return RaftSample.of(node, failure, host, fromNonMembers);
    }
}
