package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoalescingOutboxTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final Entry ENTRY = Entry.normal(7, 7, Bytes.utf8("put"));

    private final List<Message> sent = new ArrayList<>();
    private final CoalescingOutbox out = new CoalescingOutbox(sent::add);

    @Test
    void each_node_gets_only_the_last_heartbeat_of_an_iteration() {
        for (long ticket = 1; ticket <= 100; ticket++) {
            out.send(heartbeat(2, ticket));
            out.send(heartbeat(3, ticket));
        }
        assertThat(sent).isEmpty();
        out.flush(0);
        out.flush(0);
        assertThat(sent).containsExactly(heartbeat(2, 100), heartbeat(3, 100));
    }

    @Test
    void commit_index_is_sent_with_the_next_entries_or_after_a_delay() {
        out.send(append(2, 5));
        out.send(append(3, 5));
        out.flush(100);
        assertThat(out.nextWake()).isEqualTo(100 + CoalescingOutbox.COMMIT_NANOS_MAX);
        out.send(append(2, 6, ENTRY));
        out.send(append(3, 6));
        out.flush(200);
        assertThat(sent).containsExactly(append(2, 6, ENTRY));
        out.wake(out.nextWake() - 1);
        assertThat(sent).hasSize(1);
        out.wake(out.nextWake());
        assertThat(sent).containsExactly(append(2, 6, ENTRY), append(3, 6));
        out.wake(out.nextWake());
        assertThat(out.nextWake()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void loop_wakes_periodically_under_a_steady_stream_of_puts() {
        out.send(append(2, 5));
        out.flush(0);
        out.send(append(2, 6, ENTRY));
        out.flush(100);
        assertThat(out.nextWake()).isEqualTo(CoalescingOutbox.COMMIT_NANOS_MAX);
        out.send(append(2, 6));
        out.flush(500);
        assertThat(out.nextWake()).isEqualTo(CoalescingOutbox.COMMIT_NANOS_MAX);
        out.wake(out.nextWake());
        assertThat(sent).containsExactly(append(2, 6, ENTRY));
        assertThat(out.nextWake()).isEqualTo(500 + CoalescingOutbox.COMMIT_NANOS_MAX);
        out.wake(out.nextWake());
        assertThat(sent).containsExactly(append(2, 6, ENTRY), append(2, 6));
    }

    private static AppendEntries append(int to, long commit, Entry... entries) {
        return new AppendEntries(ONE, NodeId.of(to), 7, new EntryId(7, 6), List.of(entries), commit);
    }

    private static Heartbeat heartbeat(int to, long ticket) {
        return new Heartbeat(ONE, NodeId.of(to), 7, 5, ticket, 0);
    }
}
