package dev.ariadne.raft.core;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a node.
 *
 * @param hardState the in-memory hard state; the copy on disk may be older
 * @param transferee the target of the leadership transfer in progress, or null
 * @param progress on the leader, the replication progress of each member, including the leader; otherwise empty
 */
public record Status(
        NodeId id,
        Role role,
        @Nullable NodeId leader,
        HardState hardState,
        long applied,
        long firstIndex,
        EntryId last,
        Configuration configuration,
        @Nullable NodeId transferee,
        Map<NodeId, ProgressView> progress) {}
