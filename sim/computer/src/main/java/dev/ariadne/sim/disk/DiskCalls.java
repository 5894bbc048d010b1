package dev.ariadne.sim.disk;

import static com.google.common.base.Verify.verify;

import com.google.common.base.Equivalence;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.TimedDiskFault.Kind;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The state that all calls of a disk share. This class records the effects of the calls, passes them to the disk model, and applies crashes. */
final class DiskCalls {
    private static final Duration TICK = Duration.ofMillis(1);

    final World world;

    /** Identifies the disk's streams of random numbers. */
    final long diskId;

    final DiskClock clock;
    final DirectoryTree names;

    final Watches watches = new Watches();
    final HeapGuard heap = new HeapGuard(this);
    final Transfers transfers;

    private DiskRules rules = DiskRules.BARE;

    private DiskModel model = DiskModel.STRICT;

    /** Decides what survives a power loss; null for the strict model. */
    private @Nullable LinuxFileSystem linux;

    /** Supplies the time of day in milliseconds. It is null if file times are not needed. */
    @Nullable
    LongSupplier timeOfDay;

    /** The files with changes that a crash could still undo. The set may also contain other files. */
    private final TreeMap<Long, SimFile> unsettled = new TreeMap<>();

    /**
     * The members of {@link #unsettled} that have been synced. They are tracked separately, because {@link #unsettled}
     * can also hold many files that the program deleted without syncing them.
     */
    private final TreeMap<Long, SimFile> decided = new TreeMap<>();

    /** Describes what each file lost in the last crash; empty unless the run is traced. */
    final List<String> lost = new ArrayList<>();

    private int incarnation;
    private long nextNodeId;

    /** The node that has lost a name most recently. A crash can restore that name, and therefore resets this field. */
    private @Nullable Node unlinked;

    /** The end times of the successful syncs that a crash could still undo, in order. */
    private final ArrayDeque<Long> pendingSyncs = new ArrayDeque<>();

    /** Counts the crashes, write-backs and syncs that have changed the durable state. */
    private long settledVersion;

    /** The earliest time at which any change can be written back without a sync. */
    private long nextWriteBack;

    /** The time of the first corruption that programs do not see yet. A job sees only the corruption that occurred before the job started. */
    private long unseenSince = Long.MAX_VALUE;

    DiskCalls(World world, long diskId, DiskClock clock) {
        this.world = world;
        this.diskId = diskId;
        this.clock = clock;
        names = new DirectoryTree();
        transfers = new Transfers(this);
    }

    /** Creates a copy of the state for a fork of the disk. */
    DiskCalls(DiskCalls origin, DiskFaults faults) {
        world = origin.world;
        diskId = origin.diskId;
        clock = origin.clock.stopped(faults);
        names = origin.names.copy();
        transfers = new Transfers(this);
        rules = origin.rules;
        use(origin.model);
        if (linux != null && origin.linux != null) {
            linux.copyFrom(origin.linux);
        }
        timeOfDay = origin.timeOfDay;
        nextNodeId = origin.nextNodeId;
        findUnsettled();
    }

    /** Rebuilds the sets of files with pending changes from the files that are still reachable. */
    private void findUnsettled() {
        unsettled.clear();
        names.files().stream().filter(SimFile::isUnsettled).forEach(file -> unsettled.put(file.id, file));
        decided.clear();
        decided.putAll(unsettled);
    }

    void follow(DiskRules newRules) {
        rules = newRules;
        clock.isShared = newRules.isShared();
        if (!newRules.equals(DiskRules.JOURNALED)) {
            use(DiskModel.STRICT);
        }
    }

    DiskModel model() {
        return model;
    }

    void use(DiskModel newModel) {
        model = newModel;
        linux = switch (newModel) {
            case EXT4 -> new Ext4(world, diskId, clock.timing, names);
            case XFS -> new Xfs(world, diskId, clock.timing, names);
            case STRICT -> null;
        };
    }

    /** Kills the process and empties the medium. */
    void erase() {
        crash(world.now(), Crash.PROCESS_KILL, Survival.worst());
        names.clear();
        use(model);
    }

    /** Unlike {@link #erase}, this method allocates no copies of the data. */
    void discardFiles() {
        names.byPath(false).values().forEach(SimFile::discard);
        unsettled.values().forEach(SimFile::discard);
        names.clear();
        use(model);
    }

    /** Returns the ID for a new file, directory or link, or throws if the disk is full. */
    long newNodeId(String name, long start) throws DiskFullException {
        if (clock.room(start, this::used) == 0) {
            throw clock.refused(name, start);
        }
        return nextNodeId++;
    }

    /** Gives a new file the inode number of the latest deleted file, unless a link or an open file still uses that number. */
    void reuseNumber(SimFile file, String path) {
        if (unlinked instanceof SimFile old
                && old.openCount == 0
                && names.links(old) == 0
                && world.variations().use(Variation.INODE_REUSE)) {
            file.number = old.number;
            unlinked = null;
            world.variations().recordExample(Variation.INODE_REUSE, path + " got the number " + file.number);
        }
    }

    int incarnation() {
        return incarnation;
    }

    /** Invalidates all open files and watches. */
    void nextIncarnation() {
        incarnation++;
        watches.clear();
    }

    void checkIncarnation(int opened, String name) {
        verify(opened == incarnation, "%s was opened by incarnation %s, now is %s", name, opened, incarnation);
    }

    /** Begins a call and returns its start time. */
    long begin(String what, String name) {
        long start = clock.begin(what, name);
        settle();
        if (unseenSince != Long.MAX_VALUE && unseenSince <= clock.begun()) {
            unseenSince = Long.MAX_VALUE;
            for (SimFile file : names.files()) {
                unseenSince = Math.min(unseenSince, file.showDamage(clock.begun()));
            }
        }
        return start;
    }

    /** Makes a metadata call whose start time does not matter, and returns its end time. */
    long metaCall(String what, String name) {
        return clock.end(DiskCall.META, begin(what, name), 0);
    }

    /** Makes new corruption visible to the jobs that start from now on. */
    void damaged() {
        unseenSince = Math.min(unseenSince, world.now());
    }

    /** Returns the disk space that the files use, as programs see them. */
    long used() {
        TreeMap<Long, SimFile> files = new TreeMap<>(); // a file may have several names
        names.byPath(false).values().forEach(file -> files.put(file.id, file));
        return files.values().stream().mapToLong(SimFile::allocated).sum();
    }

    /** Records that a call with the given end time has changed the contents of a file. */
    void changed(SimFile file, long end) {
        unsettled.put(file.id, file);
        touch(file, end);
        reportChanges(file);
    }

    /** Gives a file that has only holes the given pages of an image, as if they had been written and synced. */
    void attach(SimFile file, FileImage image, BitSet pages) {
        settle();
        file.attach(image, pages);
        if (linux != null) {
            linux.attach(file.id, image, pages);
        }
    }

    private void reportChanges(SimFile file) {
        for (Change.OfFile change : file.takeNewChanges()) {
            if (linux != null) {
                linux.changed(file, change);
            }
        }
    }

    /** Truncates a file that is already empty. Linux treats that as a modification. */
    void truncatedEmpty(SimFile file, long start, long end) {
        touch(file, end);
        watches.modified(file);

        if (linux != null) {
            linux.changed(file, new Change.OfFile(start, end, 0, 0, null, 0, 0, true));
        }
    }

    void attributesChanged(Node node, long end) {
        if (linux != null) {
            linux.attributesChanged(end, node.id);
        }
    }

    /** Closes a file that was opened by the given incarnation of the process. This takes no simulated time. */
    void closed(SimFile file, int opened) {
        file.openCount -= opened == incarnation ? 1 : 0;
        if (linux != null && opened == incarnation) {
            linux.closed(clock.earliest(), file.id);
        }
    }

    // Directory operations.

    /** Gives a name to a node, which is either new or already has another name. */
    void link(long start, long end, Folder to, String name, Node node, boolean isNew) {
        names.add(start, end, to, name, node);
        markChanged(node, end);
        if (linux != null) {
            linux.namesChanged(end, List.of(to.id, node.id), isNew);
        }
    }

    void unlink(long start, long end, Folder from, String name, Node node) {
        unlinked = node;
        names.remove(start, end, from, name);
        markChanged(node, end);
        if (linux != null) {
            linux.namesChanged(end, List.of(from.id, node.id), false);
        }
    }

    void rename(long start, long end, Folder from, String name, Folder to, String newName, Node node) {
        if (linux != null) {
            if (to.visible.get(newName) instanceof SimFile replaced && replaced != node) {
                linux.replacing(end, node.id);
            }
            linux.namesChanged(end, List.of(from.id, to.id, node.id), false);
        }
        unlinked = to.visible.getOrDefault(newName, unlinked);
        names.move(start, end, from, name, to, newName, node);
        markChanged(node, end);
    }

    /**
     * Collects the data that the program has written to memory-mapped pages in the given range, and records it as
     * unsynced file writes. This takes no simulated time.
     */
    void collect(SimFile file, long from, long to) {
        if (file.collect(from, to, clock.earliest())) {
            changed(file, clock.earliest());
        }
    }

    /** Linux takes file times from a clock that advances only at each timer tick. No file is older than the start of the run, however. */
    private long fileTime() {
        if (timeOfDay == null) {
            return 0;
        }
        boolean lags = world.now() > TICK.toNanos() && world.variations().use(Variation.FILE_TIME_LAG);
        return timeOfDay.getAsLong() - (lags ? TICK.toMillis() : 0);
    }

    /** Updates the modification time of a file or directory. */
    void touch(Node node, long end) {
        if (timeOfDay != null) {
            node.stamp(world.now(), end, node.stamps().modified(fileTime()));
        }
    }

    /** Updates the change time of a node whose names or attributes have changed. */
    void markChanged(Node node, long end) {
        if (timeOfDay != null) {
            node.stamp(world.now(), end, node.stamps().changed(fileTime()));
        }
    }

    /** Sets the times and permissions of a new node. */
    void created(Node node, long end, int permissions) {
        long millis = fileTime();
        node.stamp(world.now(), end, new Stamps(millis, millis, millis, permissions));
    }

    // Syncs.

    /**
     * Syncs a file, and also its directory entries if the {@link DiskRules} require that.
     *
     * @param dataOnly whether the call is {@code fdatasync}, which the strict model treats like {@code fsync}
     */
    void sync(SimFile file, String name, boolean dataOnly) throws IOException {
        long start = begin("sync", name);
        long end = clock.end(DiskCall.SYNC, start, 0);
        boolean fails = clock.meets(Kind.FAIL, DiskCall.SYNC, start);
        long resized = file.resizedAt();
        boolean decidedAny = file.sync(fails ? start : end, !fails);
        decided.put(file.id, file);
        if (linux != null) {
            linux.syncFile(start, end, file.id, dataOnly, fails);
        } else if (rules.journaled() && !fails) {
            decidedAny |= names.sync(file, resized, end, true);
        }
        synced(decidedAny, end, fails, name);
    }

    /** Syncs the entries of a directory. */
    void sync(Folder folder, String name, String toldAs) throws IOException {
        long start = begin("sync-dir", name);
        long end = clock.end(DiskCall.SYNC, start, 0);
        boolean fails = clock.meets(Kind.FAIL, DiskCall.SYNC, start);
        if (linux != null && !fails) {
            linux.syncDirectory(start, end, folder.id);
        }
        boolean decidedAny = linux != null || names.sync(folder, Long.MIN_VALUE, fails ? start : end, !fails);
        synced(decidedAny, end, fails, toldAs);
    }

    private void synced(boolean decidedAny, long end, boolean failed, String what) throws IOException {
        if (failed) {
            clock.note(-1);
            throw new IOException("sync of " + what + " failed (injected)");
        }
        if (decidedAny) {
            pendingSyncs.add(end);
        }
    }

    /**
     * Merges the changes that are durable at the current simulated time into the crash-proof state. No later crash can
     * undo them.
     */
    void settle() {
        boolean any = rules.writesBack() && world.now() >= nextWriteBack && writeBack(world.now());
        if (linux != null && linux.advance(world.now())) {
            settledVersion++;
            any = true;
        }
        while (!pendingSyncs.isEmpty() && pendingSyncs.element() <= world.now()) {
            pendingSyncs.remove();
            settledVersion++;
            any = true;
        }
        if (any) {
            decided.values().removeIf(this::isSettled);
            names.settle(world.now());
        }
    }

    /** Merges a file's durable changes into its crash-proof state. Returns whether no synced change remains pending. */
    private boolean isSettled(SimFile file) {
        file.settle(world.now());
        if (!file.isUnsettled()) {
            unsettled.remove(file.id);
        }
        return !file.isDecided();
    }

    /** Writes back the changes that are due under the strict model. Returns whether there may have been any. */
    private boolean writeBack(long time) {
        nextWriteBack = time + rules.writebackNanos() / 6;
        settledVersion++;
        unsettled.values().forEach(file -> file.writeBack(rules, time));
        decided.putAll(unsettled);
        if (linux == null) {
            names.writeBack(rules, time);
        }
        return true;
    }

    // Crashes.

    void crash(long time, Crash crash, Survival survival) {
        settle();
        if (rules.writesBack()) {
            writeBack(time);
        }
        if (linux != null) {
            linux.interrupt(time);
        }
        Map<Long, Long> taken = new TreeMap<>();
        Map<String, SimFile> told =
                world.trace().isTold() && survival.isDrawn() ? names.byPath(false) : ImmutableMap.of();
        for (Node node : names.nodes().values()) {
            node.unstampAfter(time);
            node.openCount = 0;
            if (node instanceof SimFile file) {
                file.undoAfter(time);
                reportChanges(file);
                if (crash == Crash.POWER_FAILURE) {
                    long before = survival.lost();
                    if (linux == null) {
                        file.losePower(time, survival);
                    } else {
                        linux.recover(time, file, survival);
                    }
                    if (!told.isEmpty()) {
                        taken.put(file.id, survival.lost() - before);
                    }
                }
            }
        }
        names.undoAfter(time);
        boolean isTold = world.trace().isTold() && survival.isDrawn();
        Map<String, SimFile> named = isTold ? names.byPath(false) : ImmutableMap.of();
        if (linux != null && crash == Crash.POWER_FAILURE) {
            names.replayJournal(time, survival);
            linux.remount(time);
        } else if (linux != null) {
            linux.closeAll(time);
        } else if (crash == Crash.POWER_FAILURE) {
            names.losePower(time, survival);
        }
        findUnsettled();
        unlinked = null;
        lost.clear();
        told.forEach((path, file) -> {
            long changes = taken.getOrDefault(file.id, 0L);
            if (changes > 0) {
                lost.add(path + ": " + changes + (changes == 1 ? " change" : " changes") + " not synced");
            }
        });
        if (isTold) {
            addLostNames(Maps.difference(named, names.byPath(false), Equivalence.identity()));
        }
        settledVersion = durableVersion(time) + 1;
        pendingSyncs.clear();
        clock.crashedAt(time);
        nextIncarnation();
    }

    private void addLostNames(MapDifference<String, SimFile> files) {
        String reason = ", which was not synced";
        files.entriesOnlyOnLeft().keySet().forEach(path -> lost.add(path + ": its name" + reason));
        files.entriesDiffering().keySet().forEach(path -> lost.add(path + ": its replacement" + reason));
        files.entriesOnlyOnRight().keySet().forEach(path -> lost.add(path + ": the removal of its name" + reason));
    }

    /** See {@link SimDisk#durableVersion}. */
    long durableVersion(long time) {
        long version = settledVersion;
        for (long end : pendingSyncs) {
            if (end > time) {
                break;
            }
            version++;
        }
        return version;
    }
}
