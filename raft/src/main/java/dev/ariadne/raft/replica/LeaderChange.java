package dev.ariadne.raft.replica;

import java.util.OptionalInt;

/**
 * A change in the leader that a node knows. The event may be out of date when it arrives, so it is not a lock: two nodes
 * can consider themselves the leader for a short time, in different terms.
 *
 * @param leader the ID of the leader; empty during an election, and after the node has stopped
 * @param isLeader whether the node that reports the event is the leader
 */
public record LeaderChange(long term, OptionalInt leader, boolean isLeader) {}
