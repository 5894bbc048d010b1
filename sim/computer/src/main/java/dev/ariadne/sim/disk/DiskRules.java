package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The settings of {@link DiskModel#STRICT}, and whether several threads may use the disk.
 *
 * @param journaled whether the sync of a file also makes its names durable, together with all directory operations that
 *     happened before the file last got a name or changed its length
 * @param writebackNanos the age at which unsynced changes are written back; the write-back can take up to a sixth longer
 * @param isShared whether several threads use the disk: a call then waits for the calls of other threads, except for
 *     their syncs
 */
@Internal
public record DiskRules(boolean journaled, long writebackNanos, boolean isShared) {
    /**
     * The minimal rules: only synced data is durable, a file name is durable only after its directory is synced, and
     * there is one caller at a time.
     */
    public static final DiskRules BARE = new DiskRules(false, Long.MAX_VALUE, false);

    /**
     * The rules for simulated machines: syncing a file also syncs its name, changes are written back after 30 seconds, and
     * threads share the disk.
     */
    public static final DiskRules JOURNALED = new DiskRules(true, 30_000_000_000L, true);

    public DiskRules {
        checkArgument(writebackNanos > 0, "written back after %s ns", writebackNanos);
    }

    boolean writesBack() {
        return writebackNanos != Long.MAX_VALUE;
    }

    /** Returns the write-back time for a change that ended at the given time. */
    long writtenBackAt(long end) {
        long step = writebackNanos / 6 + 1;
        return (end + writebackNanos + step - 1) / step * step;
    }
}
