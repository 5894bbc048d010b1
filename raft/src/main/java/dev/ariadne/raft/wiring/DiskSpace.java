package dev.ariadne.raft.wiring;

/**
 * The free space on the volume of a data directory.
 *
 * @param neededBytes an estimate for the next snapshot, plus a reserve. Without a snapshot, the log cannot shrink.
 */
public record DiskSpace(long freeBytes, long neededBytes) {
    private static final long BLOCK_BYTES = 4096;

    /** Whether the operator should free some space. */
    public boolean isLow() {
        return freeBytes < neededBytes;
    }

    /** Whether a measurement has found no block for the log. An idle node has no failed write that would show this. */
    public boolean isExhausted() {
        return isLow() && freeBytes < BLOCK_BYTES;
    }
}
