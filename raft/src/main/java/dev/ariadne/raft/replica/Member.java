package dev.ariadne.raft.replica;

/**
 * A member of a cluster.
 *
 * @param address the address at which other nodes reach the member
 * @param voter false for a learner, which receives the log but does not vote
 */
public record Member(int id, String address, boolean voter) {}
