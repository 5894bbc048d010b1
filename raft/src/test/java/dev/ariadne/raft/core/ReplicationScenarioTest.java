package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.accepted;
import static dev.ariadne.raft.core.Script.changeTo;
import static dev.ariadne.raft.core.Script.clusterOf;
import static dev.ariadne.raft.core.Script.lead;
import static dev.ariadne.raft.core.Script.taken;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Scenarios for replicating proposals. {@link ReplicationTest} and {@link FlowControlTest} test the individual rules.
 */
class ReplicationScenarioTest {
    // ---- proposals

    @ParameterizedTest(name = "{0} replicas, {1} of them isolated")
    @CsvSource({"3, 0, true", "3, 1, true", "3, 2, false", "4, 1, true", "4, 2, false", "5, 2, true", "5, 3, false"})
    void proposal_is_committed_exactly_if_a_majority_is_reachable(int size, int away, boolean done) {
        Cluster cluster = new Cluster(size);
        cluster.elect(1);
        for (int i = 0; i < away; i++) {
            cluster.isolate(size - i);
        }
        cluster.propose(1, "x");
        cluster.tickAll(1);
        for (int id = 1; id <= size - away; id++) {
            assertThat(cluster.member(id).data()).isEqualTo(done ? List.of("x") : List.of());
        }
    }

    @Test
    void proposal_is_rejected_if_there_is_no_leader_to_forward_to() {
        Cluster cluster = forwarding();
        Refused refused = new Refused(Reason.NOT_LEADER, null);
        Cluster.Member one = cluster.member(1);
        assertThat(one.raw.propose(Bytes.utf8("x"))).isEqualTo(refused);
        one.raw.campaign();
        assertThat(one.raw.propose(Bytes.utf8("x"))).isEqualTo(refused);
        assertThat(one.events).contains(new RaftEvent.ProposalDropped(1));
    }

    private static Cluster forwarding() {
        return clusterOf(
                3,
                c -> new RaftConfig(
                        c.id(), 10, 1, false, false, c.readOption(), 1, true, true, true, false, false, c.limits()));
    }

    @Test
    void batch_of_proposals_is_accepted_or_rejected_as_a_whole() {
        Cluster cluster = new Cluster(1, new Limits(0, 1, 0, 1 << 20, 10));
        cluster.elect(1);
        RawNode one = cluster.member(1).raw;
        assertThat(one.propose(Bytes.utf8("x"))).isInstanceOf(Accepted.class);
        List<Proposal> large = List.of(Proposal.of(Bytes.utf8("y")), Proposal.of(Bytes.wrap(new byte[9])));
        assertThat(one.propose(large)).isInstanceOf(Refused.class);
        assertThat(one.status().last()).isEqualTo(new EntryId(1, 2));
    }

    @Test
    void isolated_leader_enforces_the_uncommitted_limit_and_resets_it_in_its_next_term() {
        Cluster cluster = new Cluster(3, new Limits(1 << 20, 16, Long.MAX_VALUE, 1 << 20, 16 * 10));
        cluster.elect(1);
        cluster.isolate(1);
        Cluster.Member one = cluster.member(1);
        for (int i = 0; i < 1024; i++) {
            one.raw.propose(Bytes.wrap(new byte[10]));
        }
        cluster.settle();
        assertThat(one.terms()).hasSize(1 + 16);
        cluster.deliver(new Heartbeat(TWO, ONE, 2, 0, 0, 0));
        cluster.take();
        lead(cluster, one);
        assertThat(one.raw.propose(Bytes.wrap(new byte[10]))).isInstanceOf(Accepted.class);
    }

    // ---- the leader's own progress

    @Test
    void leader_match_index_advances_only_when_its_entries_are_durable() {
        Cluster cluster = new Cluster(3);
        RawNode one = cluster.member(1).raw;
        lead(cluster, cluster.member(1));
        assertThat(one.status().progress().get(ONE).match()).isEqualTo(1);
        one.propose(Bytes.utf8("x"));
        Ready order = one.ready();
        assertThat(one.status().progress().get(ONE).match()).isEqualTo(1);
        cluster.member(1).log.append(order.entries());
        one.advance(order);
        assertThat(one.status().progress().get(ONE)).satisfies(own -> {
            assertThat(own.match()).isEqualTo(2);
            assertThat(own.next()).isEqualTo(3);
        });
    }

    @Test
    void storage_acknowledgement_from_before_the_leader_was_deposed_is_ignored() {
        Cluster cluster = new Cluster(3);
        Cluster.Member one = cluster.member(1);
        lead(cluster, one);
        one.raw.propose(Bytes.utf8("lost"));
        Ready late = one.raw.ready();
        one.raw.step(new Heartbeat(TWO, ONE, 2, 0, 0, 0));
        one.raw.step(new AppendEntries(TWO, ONE, 2, EntryId.ZERO, Script.entries(1, 2), 0));
        late.promises().forEach(promise -> {
            if (promise.to().equals(ONE)) {
                one.raw.step(promise);
            }
        });
        one.raw.persisted(late.ticket());
        assertThat(one.raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(one.raw.commit()).isZero();
        assertThat(one.raw.status().last()).isEqualTo(new EntryId(2, 1));
        assertThat(one.raw.ready().entries()).as("still to be written").isEqualTo(Script.entries(1, 2));
    }

    // ---- windows

    /** Three messages or 9,000 bytes may be in flight, and a message holds two entries of 1,000 bytes. */
    @Test
    void message_and_byte_limits_of_the_window_both_apply() {
        Cluster cluster = new Cluster(3, new Limits(2048, 3, 9000, 1 << 20, Long.MAX_VALUE));
        Cluster.Member one = cluster.member(1);
        one.raw.campaign();
        cluster.drain(one);
        cluster.take();
        cluster.deliver(new Message.RequestVoteResponse(TWO, ONE, 1, false, true));
        assertThat(counts(cluster)).containsExactly(1);
        for (int i = 0; i < 22; i++) {
            one.raw.propose(Bytes.wrap(new byte[i >= 10 && i < 16 ? 5000 : 1000]));
        }
        cluster.drain(one);
        assertThat(counts(cluster)).isEmpty();
        assertThat(afterAck(cluster, 1)).containsExactly(2, 2, 2); // 1,000 bytes each
        assertThat(afterAck(cluster, 7)).containsExactly(2, 2, 1); // 1,000 bytes each, then the first 5,000-byte entry
        assertThat(afterAck(cluster, 12)).containsExactly(1, 1); // 10,000 bytes
        assertThat(afterAck(cluster, 14)).containsExactly(1, 1);
        assertThat(afterAck(cluster, 16)).containsExactly(1, 2, 2); // 9,000 bytes, and three messages
        assertThat(afterAck(cluster, 21)).containsExactly(2);
        assertThat(afterAck(cluster, 23)).isEmpty();
    }

    private static List<Integer> afterAck(Cluster cluster, long index) {
        cluster.deliver(accepted(TWO, 1, index));
        return counts(cluster);
    }

    /** Returns the number of entries in each message to node 2. */
    private static List<Integer> counts(Cluster cluster) {
        return taken(cluster, TWO).stream()
                .map(m -> ((AppendEntries) m).entries().size())
                .filter(count -> count > 0)
                .toList();
    }

    // ---- recipients

    @Test
    void learner_receives_and_applies_committed_entries() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        changeTo(cluster, cluster.member(1), "l3");
        cluster.propose(1, "x");
        cluster.tickAll(1);
        assertThat(cluster.member(3).data()).containsExactly("x");
        assertThat(cluster.member(1).raw.status().progress().get(THREE).match())
                .isEqualTo(cluster.member(1).raw.status().last().index());
    }

    @Test
    void follower_learns_of_a_commit_with_the_next_message() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        Cluster.Member one = cluster.member(1);
        one.raw.propose(Bytes.utf8("x"));
        cluster.drain(one);
        cluster.take();
        cluster.deliver(accepted(TWO, 1, 2));
        assertThat(cluster.take())
                .as("an empty message to each follower that can use it")
                .containsExactly(
                        new AppendEntries(ONE, TWO, 1, new EntryId(1, 2), List.of(), 2),
                        new AppendEntries(ONE, THREE, 1, new EntryId(1, 2), List.of(), 2));
        assertThat(cluster.answers(accepted(THREE, 1, 2))).isEmpty();
    }
}
