package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.taken;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how much a leader sends to a follower that responds promptly, late or not at all. */
class FlowControlTest {
    private static final int WINDOW = 4;

    private final Cluster cluster = new Cluster(3, new Limits(36, WINDOW, Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE));
    private final Cluster.Member one = cluster.member(1);

    @Test
    void probed_follower_gets_one_message_at_a_time() {
        startLeading();
        assertThat(toTwo()).hasSize(1);
        proposals(3);
        assertThat(toTwo()).isEmpty();
        one.raw.tick();
        assertThat(toTwo()).hasOnlyElementsOfType(Heartbeat.class);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).hasSize(1).hasOnlyElementsOfType(AppendEntries.class);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).hasSize(1).hasOnlyElementsOfType(AppendEntries.class);
    }

    @Test
    void acknowledgement_resumes_only_its_sender() {
        startLeading();
        proposals(1);
        toTwo();
        cluster.deliver(accepted(1));
        assertThat(cluster.wire).extracting(Message::to).containsOnly(TWO);
    }

    @Test
    void leader_streams_until_the_window_is_full() {
        stream();
        proposals(WINDOW + 3);
        assertThat(toTwo()).hasSize(WINDOW);
    }

    @Test
    void acknowledgement_frees_the_messages_that_it_covers() {
        stream();
        proposals(WINDOW + 3);
        toTwo();
        cluster.deliver(accepted(3));
        List<Message> sent = toTwo();
        assertThat(indexes(sent)).containsExactly(6L, 7L, 8L);
    }

    @Test
    void stale_acknowledgement_does_not_free_the_window() {
        stream();
        proposals(WINDOW + 3);
        toTwo();
        cluster.deliver(accepted(1));
        cluster.deliver(accepted(0));
        assertThat(toTwo()).isEmpty();
    }

    @Test
    void with_a_full_window_each_heartbeat_response_triggers_one_empty_append() {
        stream();
        proposals(WINDOW + 3);
        toTwo();
        for (int i = 0; i < 3; i++) {
            cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
            List<Message> sent = toTwo();
            assertThat(sent).hasSize(1);
            assertThat(indexes(sent)).isEmpty();
        }
        proposals(1);
        assertThat(toTwo()).isEmpty();
    }

    @Test
    void up_to_date_follower_gets_no_appends() {
        stream();
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).isEmpty();
    }

    @Test
    // The limit is 36 bytes; an entry with 10 bytes of data takes 18.
    void messages_respect_the_size_limit_but_carry_at_least_one_entry() {
        startLeading();
        proposals(5);
        one.raw.propose(Bytes.wrap(new byte[50]));
        cluster.drain(one);
        toTwo();
        cluster.deliver(accepted(1));
        assertThat(toTwo().stream().map(m -> ((AppendEntries) m).entries().size()))
                .containsExactly(2, 2, 1, 1);
    }

    @Test
    void leader_rejects_proposals_beyond_the_uncommitted_limit() {
        Cluster nodes = new Cluster(3, new Limits(10, 100, 10, 1 << 20, 15));
        nodes.elect(1);
        RawNode leader = nodes.member(1).raw;
        Bytes ten = Bytes.wrap(new byte[10]);
        ProposeResult refused = new ProposeResult.Refused(ProposeResult.Reason.TOO_MUCH_UNCOMMITTED, ONE);
        assertThat(leader.propose(ten)).isInstanceOf(ProposeResult.Accepted.class);
        assertThat(leader.propose(ten)).isEqualTo(refused);
        assertThat(leader.propose(Bytes.wrap(new byte[5]))).isInstanceOf(ProposeResult.Accepted.class);
        assertThat(leader.propose(Bytes.wrap(new byte[1]))).isEqualTo(refused);
        assertThat(leader.propose(Bytes.EMPTY)).isInstanceOf(ProposeResult.Accepted.class);
        nodes.settle();
        assertThat(leader.propose(Bytes.wrap(new byte[50])))
                .as("the first proposal is accepted at any size")
                .isInstanceOf(ProposeResult.Accepted.class);
        assertThat(leader.propose(Bytes.EMPTY))
                .as("an empty proposal is accepted beyond the limit")
                .isInstanceOf(ProposeResult.Accepted.class);
    }

    @Test
    void unreachable_follower_is_probed_from_its_match_index() {
        stream();
        proposals(2);
        toTwo();
        one.raw.reportUnreachable(TWO);
        proposals(1);
        assertThat(toTwo())
                .singleElement()
                .extracting(m -> ((AppendEntries) m).prev())
                .isEqualTo(new EntryId(1, 1));
        proposals(1);
        assertThat(toTwo()).isEmpty();
    }

    @Test
    void stale_responses_do_not_open_the_window_during_a_probe() {
        stream();
        proposals(2 * WINDOW);
        toTwo();
        one.raw.reportUnreachable(TWO);
        proposals(1);
        assertThat(toTwo()).hasSize(1);
        cluster.deliver(accepted(1));
        assertThat(toTwo()).isEmpty();
        cluster.deliver(accepted(2));
        assertThat(toTwo()).hasSize(WINDOW);
    }

    @Test
    void stale_response_does_not_end_a_probe_that_has_one_entry_to_send() {
        stream();
        proposals(1);
        one.raw.reportUnreachable(TWO);
        cluster.deliver(accepted(1));
        assertThat(one.raw.status().progress().get(TWO).state()).isEqualTo(ProgressState.PROBE);
    }

    @Test
    void response_opens_the_window_for_an_up_to_date_follower() {
        stream();
        one.raw.reportUnreachable(TWO);
        cluster.deliver(accepted(1));
        proposals(WINDOW + 1);
        assertThat(toTwo()).hasSize(WINDOW);
    }

    @Test
    void heartbeat_commit_index_is_capped_at_the_match_index() {
        startLeading();
        proposals(2);
        cluster.deliver(new AppendEntriesResponse(THREE, ONE, 1, true, 3, EntryId.ZERO));
        cluster.deliver(accepted(1));
        cluster.take();
        one.raw.tick();
        cluster.drain(one);
        assertThat(cluster.take())
                .containsExactly(new Heartbeat(ONE, TWO, 1, 1, 0, 1), new Heartbeat(ONE, THREE, 1, 3, 0, 1));
    }

    @Test
    void commit_index_is_resent_after_a_heartbeat_carried_a_lower_one() {
        for (boolean heartbeat : new boolean[] {false, true}) {
            Cluster nodes = new Cluster(3);
            nodes.elect(1);
            RawNode leader = nodes.member(1).raw;
            leader.propose(Bytes.utf8("x"));
            nodes.drain(nodes.member(1));
            nodes.deliver(new AppendEntriesResponse(THREE, ONE, 1, true, 2, EntryId.ZERO));
            Message commit = new AppendEntries(ONE, TWO, 1, new EntryId(1, 2), List.of(), 2);
            assertThat(nodes.take()).contains(commit);
            if (heartbeat) {
                leader.tick();
                nodes.drain(nodes.member(1));
                assertThat(nodes.take()).contains(new Heartbeat(ONE, TWO, 1, 1, 0, 1));
            }
            nodes.deliver(accepted(2));
            assertThat(taken(nodes, TWO)).isEqualTo(heartbeat ? List.of(commit) : List.of());
        }
    }

    /** Makes node 1 the leader, with node 2 in the replicate state and no message in flight to it. */
    private void stream() {
        startLeading();
        cluster.deliver(accepted(1));
        cluster.take();
    }

    private void startLeading() {
        one.raw.campaign();
        cluster.drain(one);
        cluster.take();
        cluster.deliver(new Message.RequestVoteResponse(TWO, ONE, 1, false, true));
    }

    /** Proposes entries of ten bytes, one per {@code Ready}. */
    private void proposals(int count) {
        for (int i = 0; i < count; i++) {
            one.raw.propose(Bytes.wrap(new byte[10]));
            cluster.drain(one);
        }
    }

    private List<Message> toTwo() {
        cluster.drain(one);
        return taken(cluster, TWO);
    }

    private static List<Long> indexes(List<Message> messages) {
        return messages.stream()
                .flatMap(m -> ((AppendEntries) m).entries().stream())
                .map(Entry::index)
                .toList();
    }

    private static AppendEntriesResponse accepted(long index) {
        return new AppendEntriesResponse(TWO, ONE, 1, true, index, EntryId.ZERO);
    }
}
