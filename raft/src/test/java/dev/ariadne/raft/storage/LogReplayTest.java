package dev.ariadne.raft.storage;

import static dev.ariadne.raft.storage.StorageScript.IDENTITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests frames that have correct checksums but that the log never writes. A bug or another version could leave such
 * frames behind.
 */
class LogReplayTest {
    private static final HardState STATE = new HardState(3, NodeId.of(1), 1);

    private final MemoryDisk disk = StorageScript.formatted();

    @BeforeEach
    void write() throws IOException {
        addFrame(STATE, entry(1, 1), entry(3, 2));
        assertThat(Recovered.inspect(disk).last()).isEqualTo(new EntryId(3, 2));
    }

    @Test
    void entry_that_leaves_a_gap_is_rejected() {
        addFrame(STATE, entry(3, 4));
        refuses(1, "puts entry 3/4 into a log that ends at 3/2");
    }

    @Test
    void entry_of_a_lower_term_is_rejected() {
        addFrame(STATE, entry(2, 3));
        refuses(1, "puts entry 2/3 into a log that ends at 3/2");
    }

    @Test
    void decreasing_term_is_rejected() {
        addFrame(new HardState(2, NodeId.of(1), 1));
        refuses(1, "after " + STATE);
    }

    @Test
    void vote_that_changes_within_its_term_is_rejected() {
        addFrame(new HardState(3, NodeId.of(2), 1));
        refuses(1, "after " + STATE);
    }

    @Test
    void decreasing_commit_index_is_rejected() {
        addFrame(new HardState(3, NodeId.of(1), 0));
        refuses(1, "after " + STATE);
    }

    @Test
    void commit_index_beyond_the_log_is_rejected() {
        addFrame(new HardState(3, NodeId.of(1), 3));
        refuses(1, "commits entry 3 of a log that ends at 3/2");
    }

    @Test
    void malformed_payload_is_rejected() {
        ByteWriter out = new ByteWriter();
        FrameFormat.begin(out);
        out.int32(7);
        addFrame(1, out);
        refuses(1, "is cut off");
    }

    @Test
    void segment_that_does_not_continue_the_previous_one_is_rejected() {
        addSegment(new SegmentHeader(IDENTITY, false, new EntryId(1, 1), STATE));
        refuses(2, "goes on after entry 1/1, the segment before it ends at 3/2");
    }

    @Test
    void segment_whose_hard_state_regresses_is_rejected() {
        addSegment(new SegmentHeader(IDENTITY, false, new EntryId(3, 2), HardState.INITIAL));
        refuses(2, "after " + STATE);
    }

    @Test
    void reset_below_the_commit_index_is_rejected() {
        addSegment(new SegmentHeader(IDENTITY, true, EntryId.ZERO, STATE));
        refuses(2, "commits entry 1 of a log that ends at 0/0");
    }

    @Test
    void segment_of_another_version_is_rejected() {
        ByteWriter header = new SegmentHeader(IDENTITY, false, new EntryId(3, 2), STATE).toFrame(2);
        header.setInt32(FrameFormat.HEADER_BYTES + Integer.BYTES, 0x414c0002);
        SegmentHeader.headerFormat(2).seal(header, 0, 0);
        disk.plant(FileNames.segment(2), header.toByteArray());
        refuses(2, "segment begins with 41524957414c0002, not 41524957414c0001");
    }

    private void refuses(long sequence, String message) {
        assertThatThrownBy(() -> Recovered.inspect(disk))
                .isInstanceOf(CorruptException.class)
                .hasMessageStartingWith(FileNames.segment(sequence) + ": ")
                .hasMessageContaining(message);
    }

    private void addSegment(SegmentHeader header) {
        disk.plant(FileNames.segment(2), header.toFrame(2).toByteArray());
    }

    private void addFrame(HardState state, Entry... entries) {
        ByteWriter out = new ByteWriter();
        FrameFormat.begin(out);
        RecordCodec.write(out, state);
        for (Entry entry : entries) {
            RecordCodec.write(out, entry);
        }
        addFrame(1, out);
    }

    private void addFrame(long sequence, ByteWriter frame) {
        byte[] before = disk.contents(FileNames.segment(sequence));
        SegmentHeader.dataFormat(IDENTITY, sequence).seal(frame, 0, before.length);
        byte[] after = Arrays.copyOf(before, before.length + frame.length());
        System.arraycopy(frame.array(), 0, after, before.length, frame.length());
        disk.plant(FileNames.segment(sequence), after);
    }

    private static Entry entry(long term, long index) {
        return Entry.normal(term, index, Bytes.EMPTY);
    }
}
