package dev.ariadne.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.storage.Disk.DiskFile;
import dev.ariadne.raft.storage.MemoryDisk.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Short reads and writes of a disk must be invisible to the code above it. */
class WholeTransferTest {
    @Test
    void short_transfers_produce_the_same_files() throws IOException {
        MemoryDisk whole = runScript(new MemoryDisk());
        MemoryDisk inPieces = runScript(new MemoryDisk().transferringAtMost(7));
        assertThat(inPieces.calls()).isGreaterThan(3 * whole.calls());
        assertThat(inPieces.list()).isEqualTo(whole.list());
        for (String name : whole.list()) {
            assertThat(inPieces.contents(name)).as(name).isEqualTo(whole.contents(name));
        }
        assertThat(Recovered.inspect(inPieces.afterPowerFailure(Outcome.NOTHING)))
                .isEqualTo(Recovered.inspect(whole.afterPowerFailure(Outcome.NOTHING)));
    }

    private static MemoryDisk runScript(MemoryDisk disk) throws IOException {
        Bootstrap.format(disk, StorageScript.IDENTITY, AddressBook.EMPTY);
        for (StorageScript.Step step : new StorageScript(disk).steps()) {
            step.action().run();
        }
        return disk;
    }

    @Test
    void a_read_ends_at_the_end_of_the_file() throws IOException {
        try (DiskFile file = new MemoryDisk().transferringAtMost(3).create("a")) {
            WholeTransfer.write(file, 0, ByteBuffer.wrap(new byte[10]));
            assertThat(WholeTransfer.read(file, 2, ByteBuffer.allocate(20))).isEqualTo(8);
            assertThat(WholeTransfer.read(file, 10, ByteBuffer.allocate(20))).isZero();
        }
    }

    @Test
    void write_that_makes_no_progress_fails_instead_of_looping() {
        assertThatThrownBy(() -> WholeTransfer.write(new Stubborn(), 5, ByteBuffer.allocate(9)))
                .isInstanceOf(IOException.class)
                .hasMessage("the disk takes none of 9 bytes at byte 5");
    }

    @Test
    void write_that_fills_the_disk_leaves_a_partial_write() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        try (DiskFile file = disk.create("a")) {
            disk.withRoomFor(4);
            assertThatThrownBy(() -> WholeTransfer.write(file, 0, ByteBuffer.allocate(9)))
                    .isInstanceOf(DiskFullException.class);
            assertThat(file.size()).isEqualTo(4);
            disk.withRoomFor(9);
            WholeTransfer.write(file, 0, ByteBuffer.allocate(9));
        }
    }

    /** A file that never transfers a byte. */
    private static final class Stubborn implements DiskFile {
        @Override
        public long size() {
            return 0;
        }

        @Override
        public int read(long position, ByteBuffer into) {
            return 0;
        }

        @Override
        public int write(long position, ByteBuffer from) {
            return 0;
        }

        @Override
        public void truncate(long size) {}

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
