package dev.ariadne.raft.node;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects disks that have lost votes or acknowledged entries. Each node records what its peers have confirmed, so that
 * a starting node can compare its disk with those records. A running node also checks messages against its own log.
 */
final class RollbackDetector {
    private final NodeId id;
    private final RawNode raw;
    private final MemoryLog log;
    private final int electionTicks;
    private final Promises promises;

    private final ConflictingMembers contradicting = new ConflictingMembers();

    /** The latest term that is durable. */
    private long durableTerm;

    /** The durable state that this node last broadcast. The next field counts the ticks since that broadcast. */
    private Promised reported = Promised.NOTHING;

    private int reportedTicks;

    /** Creates the detector of a node that has just recovered the given durable log. */
    RollbackDetector(Identity identity, RawNode raw, MemoryLog log, int electionTicks) {
        id = identity.nodeId();
        this.raw = raw;
        this.log = log;
        this.electionTicks = electionTicks;
        promises = new Promises(identity.clusterId());
        durableTerm = raw.term();
    }

    /**
     * Returns an error message if the message shows that this node's disk was rolled back, and null otherwise. A disk
     * is rolled back if it was replaced with an old copy or lost its last records.
     */
    @Nullable
    String contradiction(Message message) {
        return message instanceof Message.Heartbeat heartbeat
                        && message.term() >= raw.term()
                        && isBeyondLog(heartbeat.commit())
                ? "its disk went back in time: the leader, node " + heartbeat.from()
                        + ", has an acknowledgement of entry " + heartbeat.commit() + ", but the log ends at "
                        + raw.status().last()
                        + ". Remove node " + id
                        + " from the cluster, add it again, and start it with an empty directory"
                : null;
    }

    /**
     * Whether this node is the leader and the sender has committed an entry that is missing from the leader's log. The
     * leader cannot know which log is wrong, and the sender may simply belong to another cluster. The leader therefore
     * continues without that member, and steps down if no majority remains.
     */
    boolean isContradicted(Message message) {
        if (message instanceof Message.AppendEntriesResponse answer
                && answer.accepted()
                && answer.term() == raw.term()
                && raw.role() == Role.LEADER
                && isBeyondLog(answer.index())) {
            contradicting.found(
                    raw.term(),
                    answer.from(),
                    "node " + answer.from() + " has committed entry " + answer.index()
                            + ", but the log of this node, the leader, ends at "
                            + raw.status().last()
                            + "; the leader no longer exchanges messages with it. Either its disk belongs to another"
                            + " cluster, or the disks of voters were rolled back. Move its data directory aside, remove node "
                            + answer.from()
                            + " from the cluster, add it again, and start it with an empty directory. Keep the old"
                            + " directory, because it may contain writes that this cluster lacks");
        }
        return isSilencedBy(message.from());
    }

    boolean isSilencedBy(NodeId member) {
        return raw.role() == Role.LEADER && contradicting.has(raw.term(), member);
    }

    private boolean isBeyondLog(long index) {
        return index > raw.commit() && raw.termAt(index) == 0;
    }

    /** See {@link RaftNode#contradicting}. */
    Map<NodeId, String> contradicting() {
        return raw.role() == Role.LEADER ? contradicting.of(raw.term()) : new TreeMap<>();
    }

    /** Forgets the contradictions of the members that were replaced. */
    void membersChanged(AddressBook before, AddressBook after) {
        contradicting.forget(member -> incarnation(before, member) != incarnation(after, member));
    }

    /** Records a message that the core has accepted. */
    void received(Message message, AddressBook members) {
        promises.hear(message, incarnation(members, message.from()));
    }

    private static long incarnation(AddressBook members, NodeId id) {
        Contact contact = members.get(id);
        return contact == null ? 0 : contact.incarnation();
    }

    Promises promises() {
        return promises;
    }

    /** Records the hard state of a durable write. */
    void written(@Nullable HardState state) {
        durableTerm = state == null ? durableTerm : state.term();
    }

    /** See {@link RaftNode#promise}. */
    void report(long durableCommit, AddressBook addresses, Outbox outbox) {
        Promised now = new Promised(durableTerm, durableCommit);
        boolean isOverwritten = log.termAt(now.index()) != raw.termAt(now.index()); // by a pending write
        boolean isReported = now.equals(reported) && ++reportedTicks < electionTicks;
        // Without a known leader, stay silent: the previous leader would mistake the report for a follower's response.
        if (raw.leader() == null || isOverwritten || isReported) {
            return;
        }
        reported = now;
        reportedTicks = 0;
        for (NodeId other : addresses.contacts().keySet()) {
            if (!other.equals(id) && !other.equals(raw.leader())) {
                outbox.send(new Message.AppendEntriesResponse(id, other, now.term(), true, now.index(), EntryId.ZERO));
            }
        }
    }

    /** See {@link RaftNode#keeps}. */
    boolean keeps(Promised promised) {
        return new Promised(raw.term(), log.lastIndex()).compareTo(promised) >= 0;
    }
}
