package dev.ariadne.raft.wiring;

/**
 * The free space on the volume of a data directory.
 *
 * @param neededBytes an estimate for the next snapshot, plus a reserve. Without a snapshot, the log cannot shrink.
 */
public record DiskSpace(long freeBytes, long neededBytes) {
    /** Slightly more than the log preallocates. A restart releases that space, which does not make a full disk usable. */
    private static final long USABLE_BYTES_MIN = 160 << 10;

    /** Whether the operator should free some space. */
    public boolean isLow() {
        return freeBytes < neededBytes;
    }

    /** Whether a measurement has found almost no space for the log. An idle node has no failed write that would show this. */
    public boolean isExhausted() {
        return isLow() && freeBytes < USABLE_BYTES_MIN;
    }
}
