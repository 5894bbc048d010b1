package dev.ariadne.raft.node;

import static dev.ariadne.raft.node.StorageWorkerTest.pieces;
import static dev.ariadne.raft.node.StorageWorkerTest.snapshotFile;
import static dev.ariadne.raft.node.StorageWorkerTest.ticket;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.StorageJob.Compact;
import dev.ariadne.raft.node.StorageJob.ContinueSnapshot;
import dev.ariadne.raft.node.StorageJob.KeepChunk;
import dev.ariadne.raft.node.StorageJob.ReadChunk;
import dev.ariadne.raft.node.StorageJob.SaveSnapshot;
import dev.ariadne.raft.node.StorageJob.TryAgain;
import dev.ariadne.raft.node.StorageJob.Write;
import dev.ariadne.raft.node.StorageResult.ChunkKept;
import dev.ariadne.raft.node.StorageResult.ChunkRead;
import dev.ariadne.raft.node.StorageResult.DiskFull;
import dev.ariadne.raft.node.StorageResult.SnapshotContinues;
import dev.ariadne.raft.node.StorageResult.SnapshotGivenUp;
import dev.ariadne.raft.node.StorageResult.SnapshotReceived;
import dev.ariadne.raft.node.StorageResult.SnapshotSaved;
import dev.ariadne.raft.node.StorageResult.Written;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.MemoryDisk;
import dev.ariadne.raft.storage.MemoryDisk.Outcome;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * On a full disk, writes wait in order. Jobs that free space, or that need no space, do not wait behind those writes.
 */
class StorageWorkerFullDiskTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final WalOptions OPTIONS = new WalOptions(200);

    private final MemoryDisk disk = new MemoryDisk();
    private final StorageWorker worker;
    private final List<StorageResult> answers = new ArrayList<>();

    StorageWorkerFullDiskTest() throws IOException {
        Bootstrap.format(disk, new Identity(1, ONE, 0), AddressBook.EMPTY);
        worker = new StorageWorker(disk, 1, 50, Recovered.recover(disk, OPTIONS).wal(), Buggify.OFF);
        work(write(1, 3));
    }

    private void work(StorageJob... jobs) {
        answers.clear();
        worker.work(List.of(jobs), answers::add);
    }

    private void fill() {
        disk.withRoomFor(disk.used());
    }

    private void makeRoom(int bytes) {
        disk.withRoomFor(disk.used() + bytes);
    }

    private void makeRoom() {
        makeRoom(1 << 20);
    }

    @Test
    void write_on_a_full_disk_completes_only_when_there_is_space() throws IOException {
        fill();
        work(write(4, 5));
        assertThat(answers).containsExactly(new DiskFull());
        work(new TryAgain());
        assertThat(answers).containsExactly(new DiskFull());
        assertThat(durable().last().index()).isEqualTo(3);
        makeRoom();
        work(new TryAgain());
        assertThat(answers).containsExactly(new Written(write(4, 5), List.of()));
        assertThat(durable().last().index()).isEqualTo(5);
    }

    @Test
    void nothing_overtakes_a_write_that_waits() throws IOException {
        fill();
        work(write(4, 5));
        makeRoom();
        work(write(6, 7), new SaveSnapshot(snapshot(3), pieces(1)));
        work(write(6, 6));
        assertThat(answers).isEmpty();
        assertThat(disk.list()).noneMatch(name -> name.startsWith("snapshot"));
        work(new TryAgain());
        assertThat(answers)
                .extracting(Object::getClass)
                .containsExactly(Written.class, Written.class, SnapshotSaved.class, Written.class);
        assertThat(durable().last().index()).isEqualTo(6);
    }

    @Test
    void full_disk_is_retried_only_on_request() {
        fill();
        work(write(4, 5));
        int calls = disk.calls();
        work(write(6, 7));
        assertThat(disk.calls()).isEqualTo(calls);
    }

    @Test
    void jobs_that_need_no_space_run_while_a_write_waits() throws IOException {
        work(new SaveSnapshot(snapshot(3), pieces(1)), write(4, 4), write(5, 5));
        work(write(6, 6));
        work(write(7, 7));
        long segments = segments();
        fill();
        work(write(8, 20));
        work(new ReadChunk(TWO, snapshot(3), 0), new Compact(3));
        assertThat(answers).singleElement().isInstanceOf(ChunkRead.class);
        assertThat(segments()).isLessThan(segments);
    }

    @Test
    void compaction_does_not_pass_a_commit_index_that_is_not_written_yet() {
        fill();
        work(new Write(new HardState(1, null, 5), entries(4, 5), null, List.of(), ticket()));
        work(new Compact(5));
        assertThat(answers).isEmpty();
        makeRoom();
        work(new TryAgain());
        assertThat(answers).hasSize(1).hasOnlyElementsOfType(Written.class);
    }

    @Test
    void snapshot_is_abandoned_on_a_full_disk_and_the_log_continues() throws IOException {
        makeRoom(300);
        work(new SaveSnapshot(snapshot(3), pieces(12)), write(4, 5));
        assertThat(answers).containsExactly(new SnapshotGivenUp(), new Written(write(4, 5), List.of()));
        assertThat(disk.list()).allMatch(name -> name.startsWith("wal-"));
        makeRoom();
        work(new SaveSnapshot(snapshot(3), pieces(1)));
        assertThat(answers).containsExactly(new SnapshotSaved(snapshot(3), 10));
    }

    @Test
    void write_reclaims_the_space_of_an_unfinished_snapshot() throws IOException {
        work(new SaveSnapshot(snapshot(3), pieces(17)));
        assertThat(answers).containsExactly(new SnapshotContinues());
        fill();
        work(write(4, 5));
        assertThat(answers).containsExactly(new SnapshotGivenUp(), new Written(write(4, 5), List.of()));
        work(new ContinueSnapshot());
        assertThat(answers).isEmpty();
        assertThat(disk.list()).noneMatch(name -> name.startsWith("snapshot"));
    }

    @Test
    void write_reclaims_the_space_of_an_old_snapshot() throws IOException {
        work(new SaveSnapshot(snapshot(2), pieces(3)), new SaveSnapshot(snapshot(3), pieces(3)));
        work(new ReadChunk(TWO, snapshot(2), 0));
        fill();
        work(write(4, 4));
        assertThat(answers).containsExactly(new Written(write(4, 4), List.of()));
        assertThat(disk.list()).filteredOn(name -> name.startsWith("snapshot")).hasSize(1);
        assertThat(durable().snapshot()).isEqualTo(snapshot(3));
    }

    @Test
    void write_reclaims_the_space_of_a_partly_received_snapshot() throws IOException {
        Bytes file = snapshotFile(installed(), 15);
        work(new KeepChunk(chunk(file, 0, 400)));
        fill();
        work(write(4, 4));
        assertThat(answers).containsExactly(new Written(write(4, 4), List.of()));
        makeRoom();
        work(new KeepChunk(chunk(file, 400, 20)));
        assertThat(answers).containsExactly(new ChunkKept(chunk(file, 400, 20), 0));
    }

    @Test
    void chunk_on_a_full_disk_discards_the_partial_file() throws IOException {
        Bytes file = snapshotFile(installed(), 15);
        work(new KeepChunk(chunk(file, 0, 400)));
        makeRoom(10);
        work(new KeepChunk(chunk(file, 400, 40)), write(4, 4));
        assertThat(answers).containsExactly(new Written(write(4, 4), List.of()));
        assertThat(disk.list()).noneMatch(name -> name.endsWith(".part"));
        makeRoom();
        work(new KeepChunk(chunk(file, 0, file.length())));
        assertThat(answers).singleElement().isInstanceOf(SnapshotReceived.class);
    }

    /** The installation completes in the end, regardless of the step at which the disk filled up. */
    @Test
    void installation_is_repeated_after_a_full_disk() throws IOException {
        for (int room = 0; room < 400; room += 9) {
            StorageWorkerFullDiskTest other = new StorageWorkerFullDiskTest();
            other.install(room);
        }
    }

    private void install(int room) throws IOException {
        Bytes file = snapshotFile(installed(), 3);
        work(new KeepChunk(chunk(file, 0, file.length())));
        Write install = new Write(
                new HardState(2, TWO, 10),
                List.of(Entry.normal(2, 10, Bytes.utf8("x"))),
                installed(),
                List.of(),
                ticket());
        makeRoom(room);
        work(install);
        makeRoom();
        if (answers.contains(new DiskFull())) {
            assertThat(answers).hasSize(1);
            assertThat(durable().hardState().commit()).isIn(3L, 9L);
            work(write(11, 12), new TryAgain());
        } else {
            assertThat(room).isGreaterThan(100);
            work(write(11, 12));
            answers.add(0, new Written(install, pieces(3)));
        }
        assertThat(answers).containsExactly(new Written(install, pieces(3)), new Written(write(11, 12), List.of()));
        assertThat(durable().snapshot()).isEqualTo(installed());
        assertThat(durable().hardState()).isEqualTo(new HardState(2, TWO, 10));
        assertThat(durable().last().index()).isEqualTo(12);
        assertThat(disk.list()).noneMatch(name -> name.endsWith(".part"));
    }

    private static Snapshot installed() {
        return new Snapshot(new EntryId(2, 9), Configuration.of(1, 2));
    }

    private long segments() throws IOException {
        return disk.list().stream().filter(name -> name.startsWith("wal-")).count();
    }

    private Image durable() throws IOException {
        return Recovered.inspect(disk.afterPowerFailure(Outcome.NOTHING));
    }

    private static SnapshotChunk chunk(Bytes file, int offset, int length) {
        return StorageWorkerTest.chunk(installed(), file, offset, length);
    }

    /** Returns a write of entries. The first write also includes the term. */
    private static Write write(long first, long last) {
        boolean isFirst = first == 1;
        return new Write(isFirst ? new HardState(1, null, 3) : null, entries(first, last), null, List.of(), ticket());
    }

    private static List<Entry> entries(long first, long last) {
        List<Entry> entries = new ArrayList<>();
        for (long index = first; index <= last; index++) {
            entries.add(Entry.normal(index > 10 ? 2 : 1, index, Bytes.utf8("entry " + index)));
        }
        return entries;
    }

    private static Snapshot snapshot(long index) {
        return new Snapshot(new EntryId(1, index), Configuration.of(1, 2));
    }
}
