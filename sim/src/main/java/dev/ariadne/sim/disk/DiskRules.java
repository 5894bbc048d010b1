package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The settings of {@link DiskModel#STRICT}, and whether several threads may use the disk.
 *
 * @param journaled whether the sync of a file also makes its names durable, together with all directory operations
 *     before the file was last named or resized
 * @param writebackNanos the age at which unsynced changes are written back; the write-back can take up to a sixth longer
 * @param isShared whether several threads use the disk: their calls wait for one another, but not for syncs
 */
public record DiskRules(boolean journaled, long writebackNanos, boolean isShared) {
    /** Only synced data is durable, a name needs a sync of its directory, and there is one caller at a time. */
    public static final DiskRules BARE = new DiskRules(false, Long.MAX_VALUE, false);

    /** The rules of machines: syncing a file also syncs its name, write-back comes after 30 seconds, and threads share the disk. */
    public static final DiskRules JOURNALED = new DiskRules(true, 30_000_000_000L, true);

    public DiskRules {
        checkArgument(writebackNanos > 0, "written back after %s ns", writebackNanos);
    }

    /** Returns these rules without journaled names. POSIX guarantees no more than that. */
    public DiskRules withoutJournal() {
        return new DiskRules(false, writebackNanos, isShared);
    }

    boolean writesBack() {
        return writebackNanos != Long.MAX_VALUE;
    }

    /** Returns the time at which a change that ended at the given time is written back. */
    long writtenBackAt(long end) {
        long step = writebackNanos / 6 + 1;
        return (end + writebackNanos + step - 1) / step * step;
    }
}
