package dev.ariadne.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.ConfChange.V2;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Helpers shared by the tests of the core. */
final class Script {
    static final NodeId ONE = NodeId.of(1);
    static final NodeId TWO = NodeId.of(2);
    static final NodeId THREE = NodeId.of(3);
    static final NodeId FOUR = NodeId.of(4);

    private Script() {}

    static Cluster clusterOf(int size, boolean preVote, boolean checkQuorum) {
        return new Cluster(size, id -> Cluster.config(id, preVote, checkQuorum, ReadOption.SAFE, Limits.NONE));
    }

    /** Returns a cluster with the paper's configuration, modified by {@code change}. */
    static Cluster clusterOf(int size, UnaryOperator<RaftConfig> change) {
        return new Cluster(size, id -> change.apply(Cluster.config(id, false, false, ReadOption.SAFE, Limits.NONE)));
    }

    /** Adds a node with an empty log. It knows the initial configuration, of which it is not a member. */
    static Cluster.Member join(Cluster nodes, long id) {
        Cluster.Member first = nodes.member(1);
        return join(nodes, id, first.log.snapshot().configuration());
    }

    static Cluster.Member join(Cluster nodes, long id, Configuration known) {
        RaftConfig config = Cluster.config(NodeId.of(id), false, false, ReadOption.SAFE, Limits.NONE);
        Cluster.Member joining = new Cluster.Member(config, known, id);
        nodes.members.put(joining.id, joining);
        return joining;
    }

    static void tick(Cluster.Member member, int ticks) {
        for (int i = 0; i < ticks; i++) {
            member.raw.tick();
        }
    }

    /** Makes the candidate the leader of its next term with fabricated votes, and discards the messages in flight. */
    static void lead(Cluster nodes, Cluster.Member candidate) {
        candidate.raw.campaign();
        nodes.drain(candidate);
        for (NodeId voter : nodes.members.keySet()) {
            if (!voter.equals(candidate.id)) {
                nodes.deliver(new RequestVoteResponse(voter, candidate.id, candidate.raw.term(), false, true));
            }
        }
        assertThat(candidate.raw.role()).isEqualTo(Role.LEADER);
        nodes.take();
    }

    /** Returns a follower's acknowledgement to node 1 that their logs match up to {@code index}. */
    static AppendEntriesResponse accepted(NodeId from, long term, long index) {
        return new AppendEntriesResponse(from, ONE, term, true, index, EntryId.ZERO);
    }

    static V2 change(Transition transition, String changes) {
        return new V2(transition, Single.parseAll(changes), ByteBuffer.allocate(0));
    }

    /** Proposes a change to the leader, and delivers messages until all nodes have applied it. */
    static void changeTo(Cluster nodes, Cluster.Member leader, String changes) {
        assertThat(leader.raw.propose(change(Transition.AUTO, changes))).isInstanceOf(ProposeResult.Accepted.class);
        nodes.settle();
        nodes.tickAll(2);
    }

    /** Takes a snapshot at the member's applied index, and compacts its log up to {@code index}. */
    static Snapshot compact(Cluster.Member member, long index) {
        long applied = member.raw.applied();
        Snapshot snapshot = new Snapshot(new EntryId(member.raw.termAt(applied), applied), member.raw.configuration());
        member.log.snapshotTaken(snapshot);
        member.log.compact(index);
        return snapshot;
    }

    /** Removes all messages in flight, and returns those addressed to one node. */
    static List<Message> taken(Cluster nodes, NodeId to) {
        return nodes.take().stream().filter(m -> m.to().equals(to)).toList();
    }

    static Entry entry(long term, long index) {
        return Entry.normal(term, index, Bytes.EMPTY);
    }

    /** Returns entries of the given terms, starting at index {@code first}. */
    static List<Entry> entries(long first, long... terms) {
        List<Entry> entries = new ArrayList<>();
        for (long term : terms) {
            entries.add(entry(term, first + entries.size()));
        }
        return entries;
    }

    static long[] longs(String text) {
        return Arrays.stream(text.split(" "))
                .filter(word -> !word.isEmpty())
                .mapToLong(Long::parseLong)
                .toArray();
    }
}
