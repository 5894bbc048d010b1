package dev.ariadne.raft.wiring;

/**
 * The free space on the volume of a data directory.
 *
 * @param neededBytes an estimate for the next snapshot, plus a reserve. Without a snapshot, the log cannot shrink.
 */
public record DiskSpace(long freeBytes, long neededBytes) {
    /** Whether the operator should free some space. */
    public boolean isLow() {
        return freeBytes < neededBytes;
    }
}
