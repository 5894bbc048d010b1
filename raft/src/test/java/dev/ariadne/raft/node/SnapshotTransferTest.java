package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Message.SnapshotChunkResponse;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.MemoryDisk.Outcome;
import dev.ariadne.raft.storage.SnapshotFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A leader sends a snapshot in 64-byte chunks to a follower that missed 30 entries, under various faults. */
class SnapshotTransferTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private final NodeCluster cluster = new NodeCluster(3);
    private final NodeCluster.Replica one = cluster.replica(1);
    private final NodeCluster.Replica three = cluster.replica(3);

    /** The first chunk of the transfer to node 3, intercepted before delivery. */
    private final SnapshotChunk first;

    SnapshotTransferTest() throws IOException {
        cluster.isolate(3);
        cluster.elect(1);
        cluster.propose(1, 1, 30);
        cluster.heal();
        List<SnapshotChunk> caught = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk && caught.add(chunk);
        cluster.tick(2);
        cluster.heal();
        assertThat(caught).hasSize(1);
        first = caught.get(0);
        assertThat(first.offset()).isZero();
        assertThat(first.size()).as("a file of many chunks").isGreaterThan(5 * 64);
    }

    @Test
    void file_is_sent_chunk_by_chunk_and_replication_then_resumes() {
        List<Long> offsets = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk && !offsets.add(chunk.offset());
        transfer();
        for (int i = 0; i < offsets.size(); i++) {
            assertThat(offsets.get(i)).isEqualTo(64L * i);
        }
        cluster.propose(1, 31, 33);
        cluster.tick(1);
        assertThatThreeHas(33);
        assertThat(three.disk.calls()).isPositive();
    }

    @Test
    void snapshot_is_durable_before_the_follower_acknowledges_it() throws IOException {
        cluster.lost = AppendEntriesResponse.class::isInstance;
        cluster.wire.add(first);
        for (int i = 0; i < 100 && cluster.take(AppendEntriesResponse.class).isEmpty(); i++) {
            cluster.take().forEach(message -> cluster.replicas.get(message.to()).receive(message));
            cluster.replicas.values().forEach(NodeCluster.Replica::work);
            cluster.replicas.values().forEach(NodeCluster.Replica::hear);
        }
        three.disk = three.disk.afterPowerFailure(Outcome.NOTHING);
        three.start();
        assertThat(three.machine.data).hasSizeGreaterThanOrEqualTo(26);
        assertThat(three.node.status().firstIndex()).isEqualTo(31);
    }

    @Test
    void follower_catches_up_if_its_final_acknowledgement_is_lost() {
        cluster.lost = message ->
                message instanceof AppendEntriesResponse && message.from().equals(THREE);
        transfer();
        cluster.heal();
        cluster.propose(1, 31, 33);
        cluster.tick(2);
        assertThatThreeHas(33);
    }

    @Test
    void lost_chunk_is_resent_after_a_timeout() {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() == 128;
        transfer();
        cluster.tick(5);
        cluster.heal();
        assertThat(three.machine.data).isEmpty();
        cluster.tick(10);
        assertThatThreeHas(30);
    }

    @Test
    void chunk_lost_with_its_connection_is_resent_on_the_next_tick() {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() == 128;
        transfer();
        cluster.tick(1);
        cluster.heal();
        one.node.disconnected(one.now, THREE);
        cluster.tick(1);
        assertThatThreeHas(30);
    }

    @Test
    void disconnected_follower_is_probed_before_replication_resumes() {
        transfer();
        assertThat(state(THREE)).isEqualTo(ProgressState.REPLICATE);
        one.node.disconnected(one.now, THREE);
        assertThat(state(THREE)).isEqualTo(ProgressState.PROBE);
        cluster.propose(1, 31, 33);
        cluster.tick(1);
        assertThatThreeHas(33);
    }

    private ProgressState state(NodeId follower) {
        return one.node.status().progress().get(follower).state();
    }

    @Test
    void lost_response_causes_only_one_chunk_to_be_resent() {
        List<Long> offsets = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunkResponse response && response.received() == 128;
        transfer();
        cluster.lost = message -> message instanceof SnapshotChunk chunk && !offsets.add(chunk.offset());
        cluster.tick(10);
        assertThat(offsets).startsWith(64L, 128L, 192L);
        assertThatThreeHas(30);
    }

    @Test
    void duplicated_and_reordered_chunks_and_responses_are_harmless() {
        for (int i = 0; i < 200 && three.machine.data.isEmpty(); i++) {
            List<Message> messages = new ArrayList<>(cluster.take());
            if (i == 0) {
                messages.add(first);
            }
            for (int j = messages.size() - 1; j >= 0; j--) {
                cluster.replicas.get(messages.get(j).to()).receive(messages.get(j));
                cluster.replicas.get(messages.get(j).to()).receive(messages.get(j));
            }
            cluster.wire.removeIf(
                    message -> !(message instanceof SnapshotChunk || message instanceof SnapshotChunkResponse)
                            && !(message instanceof AppendEntriesResponse));
            cluster.replicas.values().forEach(NodeCluster.Replica::work);
            cluster.replicas.values().forEach(NodeCluster.Replica::hear);
            if (cluster.wire.size() > 8) {
                cluster.wire.subList(8, cluster.wire.size()).clear();
            }
        }
        cluster.settle();
        cluster.tick(2);
        assertThatThreeHas(30);
    }

    @Test
    void transfer_starts_over_if_the_receiver_restarts() throws IOException {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() == 256;
        transfer();
        three.restartAfterPowerFailure();
        List<Long> offsets = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk && !offsets.add(chunk.offset());
        cluster.tick(11);
        assertThat(offsets).startsWith(256L, 0L, 64L);
        assertThatThreeHas(30);
    }

    @Test
    void corrupt_chunk_is_detected_at_the_end_and_the_file_is_resent() {
        byte[] bytes = first.data().toByteArray();
        bytes[40] ^= 1;
        cluster.wire.add(
                new SnapshotChunk(ONE, THREE, first.term(), first.snapshot(), 0, first.size(), Bytes.wrap(bytes)));
        List<Long> offsets = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk && !offsets.add(chunk.offset());
        cluster.settle();
        assertThat(offsets.stream().filter(offset -> offset == 0))
                .as("from the beginning")
                .hasSize(2);
        cluster.tick(1);
        assertThatThreeHas(30);
    }

    @Test
    void newer_snapshot_is_sent_if_the_file_was_deleted() throws IOException {
        cluster.lost = message -> message.to().equals(THREE);
        cluster.propose(1, 31, 60);
        assertThat(SnapshotFile.purgeToNewest(one.disk)).as("as on a full disk").isTrue();
        List<EntryId> sent = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk
                && !sent.add(chunk.snapshot().last());
        cluster.tick(15);
        assertThat(sent).extracting(EntryId::index).containsOnly(60L);
        assertThatThreeHas(60);
    }

    @Test
    void transfer_without_responses_is_abandoned_for_the_newest_snapshot() {
        List<Long> sent = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk
                && sent.add(chunk.snapshot().index());
        cluster.propose(1, 31, 40);
        cluster.tick(55);
        assertThat(sent).as("repetitions").hasSize(5).containsOnly(30L);
        cluster.tick(10);
        assertThat(sent).last().isEqualTo(40L);
        cluster.heal();
        cluster.tick(10);
        assertThatThreeHas(40);
    }

    @Test
    void follower_that_already_has_the_state_completes_the_transfer_at_the_first_chunk() {
        transfer();
        assertThatThreeHas(30);
        cluster.take();
        three.receive(first);
        three.finishJobs();
        assertThat(cluster.take())
                .containsExactly(
                        new SnapshotChunkResponse(
                                THREE, ONE, first.term(), first.snapshot().last(), first.size(), first.size()),
                        new AppendEntriesResponse(THREE, ONE, first.term(), true, 34, EntryId.ZERO));
    }

    @Test
    void new_leader_starts_its_own_transfer() {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() == 128;
        transfer();
        cluster.heal();
        cluster.isolate(1);
        cluster.elect(2);
        cluster.tick(2);
        assertThatThreeHas(30);
        cluster.heal();
        cluster.propose(2, 31, 40);
        cluster.tick(2);
        assertThat(cluster.replicas.values())
                .allSatisfy(r -> assertThat(r.machine.data).hasSize(40));
    }

    @Test
    void incomplete_file_is_deleted_if_the_follower_catches_up_from_a_log() throws IOException {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() == 128;
        transfer();
        three.tick(1);
        three.finishJobs();
        assertThat(three.disk.list()).anyMatch(name -> name.endsWith(".part"));

        long last = first.snapshot().index();
        List<Entry> log = LongStream.rangeClosed(NodeCluster.FORMATTED.index() + 1, last)
                .mapToObj(index -> new Entry(new EntryId(first.term(), index), Bytes.EMPTY, null))
                .toList();
        three.receive(new AppendEntries(TWO, THREE, first.term() + 1, NodeCluster.FORMATTED, log, last));
        three.tick(1);
        three.finishJobs();

        assertThat(three.disk.list()).noneMatch(name -> name.endsWith(".part"));
        assertThat(three.node.abandoned(BackgroundJob.SNAPSHOT_RECEIVE)).isOne();
    }

    @Test
    void a_leader_deposed_while_its_disk_reads_a_chunk_does_not_send_it() {
        cluster.wire.add(first);
        for (int i = 0; i < 100 && !isReadingTheLastChunk(); i++) {
            one.finishJobs();
            cluster.take().forEach(message -> cluster.replicas.get(message.to()).receive(message));
            three.finishJobs();
            cluster.take().forEach(message -> cluster.replicas.get(message.to()).receive(message));
        }
        assertThat(isReadingTheLastChunk()).isTrue();
        one.receive(new Heartbeat(TWO, ONE, first.term() + 1, 0, 0, 0));
        three.receive(new Heartbeat(TWO, THREE, first.term() + 1, 0, 0, 0));
        cluster.settle(); // otherwise node 3 would see two leaders in one term
        assertThat(three.machine.data).isEmpty();
    }

    @Test
    void deposed_leader_stops_reading_chunks() {
        for (int i = 0; i < 20; i++) {
            one.receive(new Heartbeat(TWO, ONE, first.term() + 1, 0, 0, 0));
            one.tick(1);
        }
        assertThat(one.jobs).noneMatch(StorageJob.ReadChunk.class::isInstance);
    }

    private boolean isReadingTheLastChunk() {
        return one.jobs.stream()
                .anyMatch(job -> job instanceof StorageJob.ReadChunk read && read.offset() + 64 >= first.size());
    }

    @Test
    void response_advances_only_its_own_transfer_and_only_once() {
        EntryId other = new EntryId(first.term(), 20);
        one.receive(new SnapshotChunkResponse(THREE, ONE, first.term(), other, 64, first.size()));
        one.receive(answer(first.term() - 1, 64));
        one.receive(new SnapshotChunkResponse(
                TWO, ONE, first.term(), first.snapshot().last(), 64, first.size()));
        assertThat(one.jobs).isEmpty();
        one.receive(answer(first.term(), 64));
        one.receive(answer(first.term(), 64));
        assertThat(one.jobs).containsExactly(new StorageJob.ReadChunk(THREE, first.snapshot(), 64));
    }

    private SnapshotChunkResponse answer(long term, long received) {
        return new SnapshotChunkResponse(THREE, ONE, term, first.snapshot().last(), received, first.size());
    }

    @Test
    void a_chunk_of_an_older_term_is_ignored() {
        three.receive(new Heartbeat(TWO, THREE, first.term() + 1, 0, 0, 0));
        three.finishJobs();
        cluster.take();
        three.receive(first);
        assertThat(three.jobs).isEmpty();
        assertThat(cluster.wire).isEmpty();
    }

    @Test
    void a_snapshot_completed_in_a_newer_term_is_dropped() throws IOException {
        cluster.lost = message -> message instanceof SnapshotChunk chunk && chunk.offset() + 64 >= chunk.size();
        List<Message> last = new ArrayList<>();
        cluster.lost = cluster.lost.and(last::add);
        transfer();
        cluster.heal();
        three.receive(last.get(0));
        three.receive(new Heartbeat(TWO, THREE, first.term() + 1, 0, 0, 0));
        three.finishJobs();
        assertThat(three.node.status().last()).isEqualTo(NodeCluster.FORMATTED);
        three.finishJobs();
        assertThat(three.disk.list()).noneMatch(name -> name.contains("snapshot"));
        cluster.take();
        cluster.elect(2);
        cluster.tick(1);
        assertThatThreeHas(30);
    }

    @Test
    void entries_after_the_snapshot_wait_until_it_is_installed() {
        cluster.wire.add(first);
        for (int i = 0; i < 100 && three.node.status().last().index() < 30; i++) {
            cluster.take().forEach(message -> cluster.replicas.get(message.to()).receive(message));
            one.finishJobs();
            three.finishJobs();
        }
        three.receive(
                new AppendEntries(ONE, THREE, first.term(), first.snapshot().last(), one.node.entries(31, 35), 34));
        assertThat(three.machine.data).isEmpty();
        int jobs = three.jobs.size();
        three.receive(first);
        assertThat(three.jobs).as("no further chunk is stored").hasSize(jobs);
        three.finishJobs();
        assertThat(three.machine.data).hasSize(30);
    }

    /** Delivers the first chunk, and runs the cluster until no message is in flight. */
    private void transfer() {
        cluster.wire.add(first);
        cluster.settle();
    }

    private void assertThatThreeHas(int entries) {
        assertThat(three.machine.data)
                .isEqualTo(one.machine.data.subList(0, entries))
                .hasSize(entries);
    }
}
