package dev.ariadne.raft.storage;

import dev.ariadne.raft.log.EntryId;

/**
 * The information about a log segment that compaction needs.
 *
 * @param before the last entry of the log when the segment was created. All entries after it are in this segment or a
 *     later one.
 */
record Segment(long sequence, EntryId before) {
    String fileName() {
        return FileNames.segment(sequence);
    }
}
