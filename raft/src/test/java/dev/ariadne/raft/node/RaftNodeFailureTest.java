package dev.ariadne.raft.node;

import static dev.ariadne.raft.node.NodeCluster.FORMATTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Campaign;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the failures that stop a node, and that a stopped node sends nothing. */
class RaftNodeFailureTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);

    private final NodeCluster cluster = new NodeCluster(3);
    private final NodeCluster.Replica one = cluster.replica(1);

    RaftNodeFailureTest() throws IOException {}

    @Test
    void node_sends_nothing_after_a_failed_write() throws IOException {
        cluster.elect(1);
        one.propose("x");
        cluster.take();
        one.disk.failingAt(2);
        one.finishJobs();
        assertThat(one.node.failure()).isEqualTo("storage of memory: input/output error");
        assertThatStopped();
    }

    @Test
    void an_entry_that_cannot_be_applied_stops_the_node() throws IOException {
        cluster.elect(1);
        cluster.propose(1, 1, 1);
        one.propose(ListMachine.POISON);
        one.propose("after");
        cluster.settle();
        assertThat(one.node.failure())
                .matches("entry \\d+/6 cannot be applied: java.lang.IllegalStateException: poisoned entry");
        assertThat(one.node.failureCause()).hasStackTraceContaining("ListMachine.apply");
        assertThat(one.machine.data).containsExactly("x1");
        assertThatStopped();
    }

    @Test
    void failure_to_take_a_snapshot_stops_the_node() throws IOException {
        one.machine.failsSnapshots = true;
        List<Entry> entries =
                IntStream.rangeClosed(4, 15).mapToObj(i -> entry(1, i, "x" + i)).toList();
        one.receive(new AppendEntries(TWO, ONE, 1, FORMATTED, entries, 15));
        one.finishJobs();
        assertThat(one.node.failure())
                .isEqualTo("snapshot 1/10 cannot be taken: java.lang.IllegalStateException: snapshot failed");
        assertThat(one.node.failureCause()).hasStackTraceContaining("ListMachine.snapshot");
        assertThat(one.machine.data).hasSize(7).endsWith("x10");
        assertThatStopped();
    }

    @Test
    void a_snapshot_that_cannot_be_restored_stops_the_node() throws IOException {
        cluster.isolate(3);
        cluster.elect(1);
        cluster.propose(1, 1, 20);
        cluster.replica(3).machine.failsSnapshots = true;
        cluster.heal();
        cluster.tick(2);
        assertThat(cluster.replica(3).node.failure())
                .matches("snapshot \\d+/20 cannot be restored: java.lang.IllegalStateException: snapshot failed");
        assertThat(cluster.replica(3).node.failureCause()).hasStackTraceContaining("ListMachine.restore");
    }

    @Test
    void exception_while_the_worker_reads_a_snapshot_is_not_blamed_on_the_disk() throws IOException {
        one.machine.pieceFailure = new UncheckedIOException(new IOException("not serializable"));
        cluster.elect(1);
        cluster.propose(1, 1, 6);
        assertThat(one.node.failure()).startsWith("snapshot 2/10 cannot be taken: java.io.UncheckedIOException");
        assertThat(one.node.failureCause()).isSameAs(one.machine.pieceFailure);
        assertThatStopped();
    }

    @Test
    void exception_while_serving_a_read_stops_the_node() throws IOException {
        one.machine.readFailure = new ArithmeticException();
        cluster.elect(1);
        one.read(1);
        cluster.settle();
        assertThat(one.node.failure()).isEqualTo("a read cannot be served: java.lang.ArithmeticException");
        assertThat(one.node.failureCause()).isSameAs(one.machine.readFailure);
        assertThatStopped();
    }

    @Test
    void disk_error_during_startup_is_an_io_exception() throws IOException {
        cluster.elect(1);
        cluster.propose(1, 1, 20);
        int failures = 0;
        for (boolean failed = true; failed; ) {
            NodeCluster.Replica two = cluster.replica(2);
            two.disk = two.disk.afterPowerFailure(MemoryDisk.Outcome.NOTHING).failingAt(++failures);
            try {
                two.start();
                failed = false;
            } catch (IOException expected) {
                assertThat(expected).isExactlyInstanceOf(IOException.class);
            }
        }
        assertThat(failures).isGreaterThan(10);
    }

    @Test
    void promises_waiting_for_the_disk_are_not_sent_after_a_failure() {
        one.receive(new AppendEntries(TWO, ONE, 1, FORMATTED, List.of(entry(1, 4, ListMachine.POISON)), 0));
        one.finishJobs();
        one.receive(new AppendEntries(TWO, ONE, 1, new EntryId(1, 4), List.of(entry(1, 5, "x")), 4));
        assertThat(one.node.failure()).isNotNull();
        cluster.take();
        one.finishJobs();
        assertThat(cluster.wire).isEmpty();
    }

    @Test
    void output_waiting_for_a_flush_is_not_sent_after_a_failure() {
        one.node.receive(one.now, new Heartbeat(TWO, ONE, 2, 0, 0, 0));
        one.hear(new StorageResult.Failed("broken"));
        assertThat(cluster.wire).isEmpty();
        assertThat(one.jobs).isEmpty();
    }

    @Test
    void heartbeat_that_commits_beyond_the_log_reveals_a_rolled_back_disk() {
        one.node.receive(one.now, new Heartbeat(TWO, ONE, 2, 99, 0, 0));
        assertThat(one.node.failure())
                .startsWith("its disk went back in time: the leader, node 2, has an acknowledgement of entry 99");
    }

    @Test
    void leader_continues_without_a_voter_that_has_committed_entries_it_lacks() throws IOException {
        cluster.elect(1);
        one.node.receive(one.now, new AppendEntriesResponse(TWO, ONE, one.term(), true, 99, EntryId.ZERO));
        assertThat(one.node.failure()).isNull();
        assertThat(one.node.contradicting().get(TWO))
                .startsWith("node 2 has committed entry 99, but the log of this node, the leader, ends at 2/4")
                .contains("remove node 2 from the cluster");
        one.propose("x");
        cluster.settle();
        assertThat(one.machine.data).as("with node 3").containsExactly("x");
        assertThat(cluster.replica(2).machine.data).as("nothing is sent to it").isEmpty();
        assertThat(cluster.replica(3).node.contradicting()).isEmpty();
    }

    private void assertThatStopped() throws IOException {
        cluster.take();
        long term = one.term();
        int calls = one.disk.calls();
        assertThat(one.propose("y")).isEqualTo(new Refused(Reason.STOPPED, null));
        one.receive(new RequestVote(TWO, ONE, 90, new EntryId(89, 99), Campaign.ELECTION));
        one.receive(new Heartbeat(TWO, ONE, 91, 0, 0, 0));
        one.tick(40);
        one.finishJobs();
        assertThat(cluster.wire).isEmpty();
        assertThat(one.node.isLeader()).isFalse();
        assertThat(one.term()).isEqualTo(term);
        assertThat(one.disk.calls()).isEqualTo(calls);
    }

    private static Entry entry(long term, long index, String data) {
        return Entry.normal(term, index, Bytes.utf8(data));
    }
}
