package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One node's view of itself and its cluster, for monitoring. The view is local, so it may be out of date.
 *
 * @param leader the ID of the leader, if this node knows it
 * @param commitIndex the highest log index that this node knows to be committed
 * @param appliedIndex the last log index that this node has applied
 * @param lastIndex the last index in this node's log
 * @param snapshotIndex the last log index in this node's newest snapshot, or 0
 * @param pendingRequests the number of requests to this node that have not completed
 * @param members the members as of {@code appliedIndex}
 * @param followers on the leader, all other members; otherwise empty
 * @param format the format of this node's log and snapshots
 * @param differingMembers the IDs of the members whose {@linkplain Replica.Builder#digest digest} differs from this node's
 */
public record ReplicaStatus(
        int id,
        Role role,
        long term,
        OptionalInt leader,
        long commitIndex,
        long appliedIndex,
        long lastIndex,
        long snapshotIndex,
        boolean diskFull,
        boolean diskHung,
        int pendingRequests,
        List<Member> members,
        List<Follower> followers,
        int format,
        List<Integer> differingMembers) {
    /**
     * The leader's view of another member.
     *
     * @param matchIndex the last log index that the member has acknowledged to this leader; 0 before its first
     *     acknowledgement
     * @param lag the number of entries in the leader's log after {@code matchIndex}
     * @param receivingSnapshot whether the leader is sending a snapshot to the member
     * @param silence the time since the member's last response, or since the leader's start if there was none
     */
    public record Follower(int id, long matchIndex, long lag, boolean receivingSnapshot, Duration silence) {}

    public ReplicaStatus {
        members = List.copyOf(members);
        followers = List.copyOf(followers);
        differingMembers = List.copyOf(differingMembers);
    }

    /** Creates a status with format 0 and without differing members. */
    public ReplicaStatus(
            int id,
            Role role,
            long term,
            OptionalInt leader,
            long commitIndex,
            long appliedIndex,
            long lastIndex,
            long snapshotIndex,
            boolean diskFull,
            boolean diskHung,
            int pendingRequests,
            List<Member> members,
            List<Follower> followers) {
        this(
                id,
                role,
                term,
                leader,
                commitIndex,
                appliedIndex,
                lastIndex,
                snapshotIndex,
                diskFull,
                diskHung,
                pendingRequests,
                members,
                followers,
                0,
                List.of());
    }

    /** Returns the address at which other nodes reach the leader, if this node knows it. */
    public Optional<String> leaderAddress() {
        return members.stream()
                .filter(member -> leader.equals(OptionalInt.of(member.id())))
                .map(Member::address)
                .findAny();
    }
}
