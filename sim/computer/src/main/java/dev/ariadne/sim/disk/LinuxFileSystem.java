package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Tracks what a journaling Linux file system has written to its device, in order to decide what survives a power loss. This class holds
 * what {@link Ext4} and {@link Xfs} have in common: write-back, {@code fsync} and one journal that commits all metadata in order.
 *
 * <p>Programs never read from this model, and it does not affect the duration of their calls. Calls run ahead of the world's clock, so
 * a crash can still undo them. The model therefore queues each call as an event, and runs the event only when no crash can happen
 * before it any more.
 *
 * <p>The model has these limits. Memory pressure never starts write-back, and injected disk faults do not affect it. The drive has no write
 * cache that holds data after a write has completed. The device completes earlier write-back before the data of a later sync, which a busy
 * kernel does not guarantee. {@code O_DIRECT} writes are treated as buffered writes, and {@code msync} also writes dirty pages outside its
 * range.
 */
abstract class LinuxFileSystem {
    static final long SECOND = 1_000_000_000L;

    /** The default of {@code vm.dirty_expire_centisecs}. */
    private static final long DIRTY_EXPIRE_NANOS = 30 * SECOND;

    /** The default of {@code vm.dirty_writeback_centisecs}. */
    private static final long FLUSHER_PERIOD_NANOS = 5 * SECOND;

    /** The resolution of modification times, with {@code CONFIG_HZ=250}. */
    private static final long TICK_NANOS = 4_000_000;

    /** In this model, a folio (a group of pages in the page cache) has at most 2^6 pages. Real folios can be larger. */
    private static final int FOLIO_ORDER_MAX = 6;

    /** The minimum number of page operations between two searches for deleted files. */
    private static final long SWEEP_WORK_MIN = 4096;

    /**
     * One action of a program's call or of the kernel's background work. The action refers to files by id, so that a fork
     * of the disk can run it too.
     *
     * @param isCall whether the action is lost if the process dies first
     */
    private record Event(long time, long order, boolean isCall, Consumer<LinuxFileSystem> action) {}

    private final World world;
    private final long diskId;
    private final DiskTiming timing;
    private final DirectoryTree names;
    private final long tickOffset;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private final TreeMap<Long, Inode> inodes = new TreeMap<>();

    /** The times for which a run of the flusher is scheduled. */
    private final TreeSet<Long> flushes = new TreeSet<>();

    /** The files that have pages in flight. The set may also contain files whose writes have already finished. */
    private final TreeSet<Long> writing = new TreeSet<>();

    /** The files and directories in the running transaction. An {@code fsync} of any other file or directory does not commit the journal. */
    private final TreeSet<Long> logged = new TreeSet<>();

    /** The members of {@link #logged} for which an {@code fdatasync} commits the journal too. */
    private final TreeSet<Long> loggedForData = new TreeSet<>();

    /** The number of directory operations in the running transaction. */
    private int loggedNames;

    /** The time of the running event. */
    private long now;

    /** The time at which the journal will commit the running transaction, unless a sync commits it earlier. */
    private long commitAt;

    private long mountedAt;
    private long nextOrder;
    private long commits;
    private long workUntilSweep = SWEEP_WORK_MIN;

    LinuxFileSystem(World world, long diskId, DiskTiming timing, DirectoryTree names) {
        this.world = world;
        this.diskId = diskId;
        this.timing = timing;
        this.names = names;
        tickOffset = world.draws("disk.tick", diskId).nextLong(TICK_NANOS);
        now = world.now();
        mountedAt = now;
    }

    /** Takes over the state of another file system of the same type. */
    void copyFrom(LinuxFileSystem origin) {
        events.addAll(origin.events);
        origin.inodes.forEach((id, inode) -> inodes.put(id, inode.copy()));
        flushes.addAll(origin.flushes);
        writing.addAll(origin.writing);
        logged.addAll(origin.logged);
        loggedForData.addAll(origin.loggedForData);
        loggedNames = origin.loggedNames;
        now = origin.now;
        commitAt = origin.commitAt;
        mountedAt = origin.mountedAt;
        nextOrder = origin.nextOrder;
        commits = origin.commits;
    }

    // The rules that differ between file systems.

    /**
     * Returns the time at which the journal automatically commits a transaction that begins at the given time. Both times are
     * relative to the mount.
     */
    abstract long commitTime(long begin);

    /** Called after a write has put its data into the page cache. */
    abstract void afterWrite(Inode inode, long oldSize, long offset);

    /** Called after pages up to the given file offset were submitted to the device. */
    abstract void afterSubmit(Inode inode, long end);

    /** Called after the length was set in the page cache, and before the new length is logged. */
    abstract void afterTruncate(Inode inode, long oldSize);

    /** Called when a file is about to replace another one by a rename. */
    abstract void beforeReplace(Inode inode);

    /** Called when the journal is about to commit a transaction that contains the file. */
    abstract void beforeCommit(Inode inode);

    /** Returns whether {@code fdatasync} commits a change of the file's names or permissions. */
    abstract boolean syncsAttributesWithData();

    /** Returns whether syncing a directory commits the journal even if the directory has not changed. */
    abstract boolean commitsForAnyDirectory();

    // The calls of programs.

    /** Queues a write or a truncation. */
    void changed(SimFile changed, Change.OfFile change) {
        long file = changed.id;
        long offset = change.offset;
        long size = change.sizeAfter;
        byte[] bytes = change.bytes;
        if (bytes == null) {
            call(change.end, fs -> fs.truncate(fs.inode(file), size));
        } else {
            call(change.end, fs -> {
                fs.write(fs.inode(file), offset, bytes);
                if (fs == this && bytes.length > 0) { // a fork has its own copy of the file
                    changed.sharePages(offset, offset + bytes.length, inode(file));
                }
            });
        }
    }

    /** Gives a file the given pages of an image. No call may be ahead of the world's clock. */
    void attach(long file, FileImage image, BitSet pages) {
        // Each page counts as much as its write, because the time of a sweep decides whether deleted files are flushed.
        for (int left = pages.cardinality(); left > 0; left--) {
            advance(world.now());
            workUntilSweep -= 2;
        }
        Inode inode = inode(file);
        inode.attach(image, pages);
        updateModificationTime(inode);
    }

    /**
     * Queues a directory operation.
     *
     * @param nodes the directories and files whose metadata the operation changes
     */
    void namesChanged(long time, List<Long> nodes, boolean creates) {
        call(time, fs -> {
            fs.loggedNames++;
            nodes.forEach(node -> fs.log(node, creates || fs.syncsAttributesWithData()));
        });
    }

    /** Queues an event which announces that the next directory operation renames a file over an existing file. */
    void replacing(long time, long file) {
        call(time, fs -> fs.beforeReplace(fs.inode(file)));
    }

    /** Queues a change of times or permissions. */
    void attributesChanged(long time, long node) {
        call(time, fs -> fs.log(node, fs.syncsAttributesWithData()));
    }

    void closed(long time, long file) {
        call(time, fs -> fs.close(fs.inode(file)));
    }

    /**
     * Queues the sync of a file. The device writes the data during the first 60% of the call, and the journal commits at 80%. Once the
     * sync has begun, the kernel finishes it even if the process is killed.
     */
    void syncFile(long start, long end, long file, boolean dataOnly, boolean fails) {
        call(entry(start, end), fs -> {
            Inode inode = fs.inode(file);
            fs.await(inode);
            boolean writes = fs.submit(inode, page -> true);
            if (fails) {
                fs.fail(inode);
                return;
            }
            inode.writtenAt = share(start, end, 60);
            Set<Long> queued = writes ? new TreeSet<>(fs.writing) : new TreeSet<>();
            // The device serves requests in order, so earlier write-back of other files completes first.
            fs.schedule(inode.writtenAt, later -> queued.forEach(id -> later.await(later.inode(id))));
            fs.schedule(share(start, end, 80), later -> {
                if ((dataOnly ? later.loggedForData : later.logged).contains(file)) {
                    later.commit();
                }
            });
        });
    }

    /** Queues a successful sync of a directory. */
    void syncDirectory(long start, long end, long directory) {
        call(
                entry(start, end),
                fs -> fs.schedule(share(start, end, 80), later -> {
                    if (later.commitsForAnyDirectory() || later.logged.contains(directory)) {
                        later.commit();
                    }
                }));
    }

    /**
     * Returns the time at which a call enters the kernel. If the process is killed at the very start of the call, the
     * call never enters the kernel.
     */
    private static long entry(long start, long end) {
        return Math.min(start + 1, end);
    }

    private static long share(long start, long end, int percent) {
        return start + (end - start) / 100 * percent;
    }

    // Time and crashes.

    /** Runs the events up to the given time. The caller guarantees that no crash can happen earlier. Returns whether the journal committed. */
    boolean advance(long time) {
        long before = commits;
        while (!events.isEmpty() && events.element().time() <= time) {
            Event event = events.remove();
            now = event.time();
            event.action().accept(this);
        }
        now = Math.max(now, time);
        if (workUntilSweep < 0) {
            sweep();
        }
        return commits > before;
    }

    /** Runs the events up to the time of a crash, and drops the calls that come later. */
    void interrupt(long time) {
        advance(time);
        events.removeIf(Event::isCall);
    }

    /** Closes all files, as the kernel does when a process ends. */
    void closeAll(long time) {
        advance(time);
        inodes.values().forEach(this::close);
    }

    /** Replaces the contents of a file with what recovery finds after a power loss. */
    void recover(long time, SimFile file, Survival survival) {
        advance(time);
        Inode inode = inode(file.id);
        inode.losePower(survival);
        file.recover(inode.contents(), inode.size());
    }

    /** Forgets the running transaction and all pending work, after all files were {@linkplain #recover recovered}. */
    void remount(long time) {
        events.clear();
        flushes.clear();
        writing.clear();
        endTransaction();
        sweep();
        commitAt = 0;
        mountedAt = time;
    }

    /** Frees the pages of files that no longer have a name and cannot get one back. */
    private void sweep() {
        Set<Long> reachable = names.nodes().keySet();
        inodes.keySet().retainAll(reachable);
        workUntilSweep = Math.max(SWEEP_WORK_MIN, 8L * reachable.size());
    }

    private void call(long time, Consumer<LinuxFileSystem> action) {
        workUntilSweep--;
        events.add(new Event(Math.max(time, Math.max(now, world.now())), nextOrder++, true, action));
    }

    private void schedule(long time, Consumer<LinuxFileSystem> action) {
        // A call that takes no time, such as a call from test code, finishes before the next call at the same instant.
        if (time <= now) {
            action.accept(this);
        } else {
            events.add(new Event(time, nextOrder++, false, action));
        }
    }

    // The page cache.

    private Inode inode(long id) {
        return inodes.computeIfAbsent(id, Inode::new);
    }

    private void updateModificationTime(Inode inode) {
        long tick = (now + tickOffset) / TICK_NANOS;
        if (inode.modifiedTick != tick) {
            inode.modifiedTick = tick;
            log(inode.id, false);
        }
    }

    private void write(Inode inode, long offset, byte[] bytes) {
        long oldSize = inode.size();
        updateModificationTime(inode);
        inode.write(offset, bytes);
        if (inode.isInFlight(offset, offset + bytes.length)
                && draws(inode, "race").chance(0.5)) {
            inode.refreshInFlight();
        }
        workUntilSweep -= bytes.length / Inode.PAGE;
        afterWrite(inode, oldSize, offset);
        wakeFlusher(inode);
    }

    private void truncate(Inode inode, long size) {
        long oldSize = inode.size();
        await(inode);
        inode.truncate(size);
        afterTruncate(inode, oldSize);
        inode.setDiskSize(size);
        log(inode.id, true);
        wakeFlusher(inode);
    }

    private void close(Inode inode) {
        if (inode.flushesOnClose) {
            inode.flushesOnClose = false;
            allocateDelayedBlocks(inode);
        }
    }

    /** Schedules the write-back of a file that has just become dirty. The flusher writes all dirty pages of a file, even the newest. */
    private void wakeFlusher(Inode inode) {
        if (inode.isDirty() && inode.flushAt == 0) {
            inode.flushAt = mountedAt + roundUp(now - mountedAt + DIRTY_EXPIRE_NANOS, FLUSHER_PERIOD_NANOS);
            if (flushes.add(inode.flushAt)) {
                schedule(inode.flushAt, LinuxFileSystem::flush);
            }
        }
    }

    private void flush() {
        flushes.remove(now);
        for (Inode inode : inodes.values()) {
            if (inode.flushAt != 0 && inode.flushAt <= now) {
                inode.flushAt = 0;
                startWriteBack(inode);
                wakeFlusher(inode);
            }
        }
    }

    static long roundUp(long value, long step) {
        return (value + step - 1) / step * step;
    }

    // Write-back.

    /** Starts the write-back of a file if any of its pages lacks a block. It does not wait for the write-back to finish. */
    final void allocateDelayedBlocks(Inode inode) {
        if (inode.hasDelayedBlocks()) {
            startWriteBack(inode);
        }
    }

    private void startWriteBack(Inode inode) {
        if (submit(inode, page -> true)) {
            long id = inode.id;
            long nanos = timing.draw(DiskCall.SYNC, 0, draws(inode, "latency"))
                    + (inode.bytesInFlight() >> 10) * timing.nanosPerKib();
            long end = Math.max(inode.writtenAt, now + nanos);
            inode.writtenAt = end;
            schedule(end, fs -> {
                if (fs.inode(id).writtenAt == end) {
                    fs.await(fs.inode(id));
                }
            });
        }
    }

    /**
     * Writes the dirty pages in a range that the predicate selects, and waits for the writes to finish. The kernel writes whole folios, so
     * the range may grow. A folio is a single page on older kernels and an aligned group of pages on newer kernels.
     */
    final void writeAndWait(Inode inode, long firstPage, long lastPage, LongPredicate wanted) {
        Draws draws = draws(inode, "folio");
        int order = draws.chance(0.5) ? 0 : draws.nextInt(1, FOLIO_ORDER_MAX + 1);
        await(inode);
        submit(
                inode,
                page -> page >> order >= firstPage >> order && page >> order <= lastPage >> order && wanted.test(page));
        await(inode);
    }

    private boolean submit(Inode inode, LongPredicate pages) {
        long end = inode.submit(pages);
        if (end > 0) {
            writing.add(inode.id);
            afterSubmit(inode, end);
        }
        return end > 0;
    }

    /** Completes all requests of a file. */
    private void await(Inode inode) {
        if (writing.remove(inode.id)) {
            inode.requests().forEach(request -> complete(inode, request));
        }
    }

    private void complete(Inode inode, List<Long> request) {
        if (inode.complete(request)) {
            log(inode.id, true);
        }
    }

    /** Fails the first request in flight for a file, and possibly further requests. */
    private void fail(Inode inode) {
        Draws draws = draws(inode, "failure");
        List<List<Long>> requests = inode.requests();
        for (int i = 0; i < requests.size(); i++) {
            if (i == 0 || draws.chance(0.5)) {
                inode.fail(requests.get(i));
            }
        }
        await(inode);
    }

    /** Returns random numbers that depend only on the file and the time, and not on when the event runs. */
    final Draws draws(Inode inode, String purpose) {
        return world.drawsAt(now, "disk.kernel." + purpose, diskId, inode.id, now);
    }

    // The journal.

    /** Adds a file or directory to the running transaction. */
    final void log(long node, boolean isNeededForData) {
        if (logged.isEmpty()) {
            long due = mountedAt + commitTime(now - mountedAt);
            if (due != commitAt) {
                commitAt = due;
                schedule(due, LinuxFileSystem::commitIfDue);
            }
        }
        logged.add(node);
        if (isNeededForData) {
            loggedForData.add(node);
        }
    }

    private void commitIfDue() {
        if (commitAt == now && !logged.isEmpty()) {
            commit();
        }
    }

    private void commit() {
        for (long id : writing) { // the commit races with the requests in flight
            Inode inode = inode(id);
            Draws draws = draws(inode, "commit");
            inode.requests().stream().filter(any -> draws.chance(0.5)).forEach(request -> complete(inode, request));
        }
        for (long id : List.copyOf(logged)) {
            Inode inode = inodes.get(id);
            if (inode != null) {
                beforeCommit(inode);
                inode.commit();
            }
        }
        names.commit(loggedNames, now);
        endTransaction();
    }

    private void endTransaction() {
        logged.clear();
        loggedForData.clear();
        loggedNames = 0;
        commits++;
    }
}
