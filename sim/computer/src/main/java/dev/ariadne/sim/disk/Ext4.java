package dev.ariadne.sim.disk;

import static dev.ariadne.sim.disk.Inode.PAGE;

import dev.ariadne.sim.world.World;

/** The rules of ext4 with its default options: {@code data=ordered}, {@code delalloc}, {@code auto_da_alloc} and {@code dioread_nolock}. */
final class Ext4 extends LinuxFileSystem {
    /** The default of the mount option {@code commit}. */
    private static final long COMMIT_NANOS = 5 * SECOND;

    Ext4(World world, long diskId, DiskTiming timing, DirectoryTree names) {
        super(world, diskId, timing, names);
    }

    @Override
    long commitTime(long begin) {
        return roundUp(begin + COMMIT_NANOS, SECOND); // the kernel rounds this timer up to a whole second
    }

    /**
     * When a program appends to a block that is already allocated, ext4 logs the new length at once, without waiting
     * for the data to reach the device. If the append continues beyond that block, the outcome depends on the size of
     * the kernel's folios.
     */
    @Override
    void afterWrite(Inode inode, long oldSize, long offset) {
        long last = (oldSize - 1) / PAGE;
        long end = Math.min(inode.size(), (last + 1) * PAGE);
        boolean extendsBlock = end > oldSize && offset < end && inode.isAllocated(last);
        if (extendsBlock && (end == inode.size() || draws(inode, "folio").chance(0.5))) {
            raiseDiskSize(inode, end);
        }
        if (offset > oldSize && draws(inode, "gap").chance(0.5)) { // only newer kernels zero the gap past the old end
            zeroTail(inode, oldSize);
        }
    }

    /** New blocks are allocated as unwritten extents, which read as zeros, and the new length is logged before the data reaches the device. */
    @Override
    void afterSubmit(Inode inode, long end) {
        raiseDiskSize(inode, end);
    }

    private void raiseDiskSize(Inode inode, long size) {
        if (size > inode.diskSize()) {
            inode.setDiskSize(size);
            log(inode.id, true);
        }
    }

    @Override
    void afterTruncate(Inode inode, long oldSize) {
        inode.flushesOnClose |= inode.size() == 0; // auto_da_alloc
        zeroTail(inode, Math.min(oldSize, inode.size()));
    }

    /**
     * Requires the block that contains an offset to reach the device before the next commit. ext4 does this when it
     * zeroes the rest of that block.
     */
    private void zeroTail(Inode inode, long offset) {
        if (offset % PAGE != 0 && inode.isAllocated(offset / PAGE)) {
            inode.orderedPages.add(offset / PAGE);
            log(inode.id, false);
        }
    }

    @Override
    void beforeReplace(Inode inode) {
        allocateDelayedBlocks(inode); // auto_da_alloc
    }

    /**
     * Writes the blocks that must reach the device before the commit. A commit cannot allocate blocks, so it skips the
     * pages that have no block yet.
     */
    @Override
    void beforeCommit(Inode inode) {
        if (!inode.orderedPages.isEmpty()) {
            long diskSize = inode.diskSize();
            writeAndWait(inode, inode.orderedPages.first(), inode.orderedPages.last(), inode::hasBlock);
            inode.orderedPages.clear();
            if (inode.isLastPageDirty()) { // the new length is logged only after that page is written back
                inode.setDiskSize(diskSize);
            }
        }
    }

    @Override
    boolean syncsAttributesWithData() {
        return false;
    }

    @Override
    boolean commitsForAnyDirectory() {
        return true;
    }
}
