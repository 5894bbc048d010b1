package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PacingOutboxTest {
    private static final NodeId LEADER = NodeId.of(1);
    private static final long TERM = 7;

    private final List<Message> sent = new ArrayList<>();
    private long now;
    private final PacingOutbox out = new PacingOutbox(sent::add, () -> now);

    @BeforeEach
    void node_2_has_acknowledged_the_first_entry_before_node_3() {
        out.follow(LEADER, TERM, Configuration.of(1, 2, 3));
        for (int node : List.of(2, 3)) {
            out.send(append(node, 1, 1));
            acknowledge(node, 1);
        }
        sent.clear();
    }

    @Test
    void the_slower_follower_gets_the_entries_of_an_interval_in_one_message() {
        for (int index = 2; index <= 3; index++) {
            out.send(append(2, index, index));
            out.send(append(3, index, index));
        }
        now = PacingOutbox.INTERVAL_NANOS - 1;
        out.flush();
        assertThat(sent).containsExactly(append(2, 2, 2), append(2, 3, 3));
        assertThat(out.nextWake()).isEqualTo(++now);
        out.flush();
        assertThat(sent).hasSize(3).endsWith(append(3, 2, 3));
        assertThat(out.nextWake()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void entries_that_are_an_interval_apart_are_not_delayed() {
        now = PacingOutbox.INTERVAL_NANOS;
        out.send(append(3, 2, 2));
        assertThat(sent).containsExactly(append(3, 2, 2));
    }

    @Test
    void follower_that_overtakes_the_fastest_one_takes_its_place() {
        out.send(append(3, 3, 3));
        acknowledge(3, 2);
        acknowledge(2, 2);
        out.send(append(2, 3, 3));
        out.flush();
        assertThat(sent).containsExactly(append(3, 3, 3));
    }

    @Test
    void retransmitted_entries_are_not_merged_with_later_ones() {
        out.send(append(3, 2, 4));
        out.send(append(3, 2, 2));
        now = out.nextWake();
        out.flush();
        assertThat(sent).containsExactly(append(3, 2, 4), append(3, 2, 2));
    }

    @Test
    void entries_of_a_later_term_are_not_sent_under_the_earlier_one() {
        Entry entry = Entry.normal(TERM + 1, 3, Bytes.EMPTY);
        Message later = new AppendEntries(LEADER, NodeId.of(3), TERM + 1, new EntryId(TERM, 2), List.of(entry), 2);
        out.send(append(3, 2, 2));
        out.send(later);
        assertThat(sent).containsExactly(append(3, 2, 2), later);
    }

    @Test
    void read_index_response_releases_the_delayed_entries() {
        Message answer = new Message.ReadIndexResponse(LEADER, NodeId.of(3), TERM, 2, Bytes.EMPTY);
        out.send(append(3, 2, 2));
        out.send(answer);
        assertThat(sent).containsExactly(append(3, 2, 2), answer);
    }

    @Test
    void large_message_is_neither_delayed_nor_merged() {
        out.send(append(3, 2, 2));
        out.send(append(3, 3, 100));
        assertThat(sent).containsExactly(append(3, 2, 2), append(3, 3, 100));
    }

    @Test
    void membership_change_releases_the_delayed_entries() {
        out.send(append(3, 2, 2));
        out.follow(LEADER, TERM, Configuration.of(1, 2));
        assertThat(sent).containsExactly(append(3, 2, 2));
    }

    @Test
    void a_majority_of_any_cluster_gets_entries_at_once() {
        for (int size = 2; size <= 7; size++) {
            out.follow(
                    LEADER,
                    TERM,
                    Configuration.of(LongStream.rangeClosed(1, size).toArray()));
            for (int index = 2; index <= 3; index++) {
                sent.clear();
                for (int node = 2; node <= size; node++) {
                    out.send(append(node, index, index));
                }
            }
            assertThat(sent).as("followers among %s voters", size).hasSize(size / 2);
        }
    }

    private void acknowledge(int from, long index) {
        out.heard(new Message.AppendEntriesResponse(NodeId.of(from), LEADER, TERM, true, index, EntryId.ZERO));
    }

    /** Returns a message with entries of one kibibyte each. All entries except the last are committed. */
    private static AppendEntries append(int to, long first, long last) {
        List<Entry> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> Entry.normal(TERM, index, Bytes.wrap(new byte[1024])))
                .toList();
        return new AppendEntries(LEADER, NodeId.of(to), TERM, new EntryId(TERM, first - 1), entries, last - 1);
    }
}
