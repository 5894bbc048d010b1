package dev.ariadne.kvstore.internal.http;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import org.jspecify.annotations.Nullable;

/** One node's view of the cluster: the configuration, the members' addresses and the leader. */
public record Membership(
        Configuration configuration,
        AddressBook addresses,
        @Nullable NodeId leader) {}
