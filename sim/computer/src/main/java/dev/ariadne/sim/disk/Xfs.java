package dev.ariadne.sim.disk;

import static dev.ariadne.sim.disk.Inode.PAGE;

import dev.ariadne.sim.world.World;

/** The rules of XFS with its default options. XFS logs a greater length only after the data has reached the device. */
final class Xfs extends LinuxFileSystem {
    /** The default of {@code fs.xfs.xfssyncd_centisecs}. */
    private static final long LOG_PERIOD_NANOS = 30 * SECOND;

    Xfs(World world, long diskId, DiskTiming timing, DirectoryTree names) {
        super(world, diskId, timing, names);
    }

    @Override
    long commitTime(long begin) {
        return roundUp(begin + 1, LOG_PERIOD_NANOS);
    }

    @Override
    void afterWrite(Inode inode, long oldSize, long offset) {}

    @Override
    void afterSubmit(Inode inode, long end) {}

    /**
     * Writes the data between the logged length and the new length before the new length is logged. After a file has
     * shrunk, the next close starts write-back.
     */
    @Override
    void afterTruncate(Inode inode, long oldSize) {
        if (inode.size() > inode.diskSize()) {
            writeAndWait(inode, inode.diskSize() / PAGE, inode.size() / PAGE, page -> true);
        }
        inode.flushesOnClose |= oldSize > 0 && inode.size() <= oldSize;
    }

    @Override
    void beforeReplace(Inode inode) {}

    @Override
    void beforeCommit(Inode inode) {}

    @Override
    boolean syncsAttributesWithData() {
        return true;
    }

    @Override
    boolean commitsForAnyDirectory() {
        return false;
    }
}
