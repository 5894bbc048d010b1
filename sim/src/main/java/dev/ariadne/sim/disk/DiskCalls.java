package dev.ariadne.sim.disk;

import static com.google.common.base.Verify.verify;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.FaultWindow.Kind;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What all calls of a disk have in common: how they begin, what a sync decides, and when that is settled for good. */
final class DiskCalls {
    final World world;

    /** Keys the draws of the disk. */
    final long diskId;

    final DiskClock clock;
    final DirectoryTree names;

    final Watches watches = new Watches();

    private DiskRules rules = DiskRules.BARE;

    DiskModel model = DiskModel.STRICT;

    /** Tells the time of day in milliseconds; null where nobody asks when a file was changed. */
    @Nullable
    LongSupplier timeOfDay;

    /** The files of which something may still be lost, and perhaps some others. */
    private final TreeMap<Long, SimFile> unsettled = new TreeMap<>();

    /** Those of them of which a sync has decided something: a program may leave many others behind, which it deleted without one. */
    private final TreeMap<Long, SimFile> decided = new TreeMap<>();

    /** What the last crash took of each file, in words, where the trace is told. */
    final List<String> lost = new ArrayList<>();

    private int incarnation;
    private long nextNodeId;

    /** Ends of syncs that held and decided something, and that are not settled yet, in order. */
    private final ArrayDeque<Long> pendingSyncs = new ArrayDeque<>();

    /** Settled syncs, and crashes. */
    private long settledVersion;

    /** Nothing is written back without a sync before this time. */
    private long nextWriteBack;

    /** The first damage that running code does not see yet: jobs see what came before they began. */
    private long unseenSince = Long.MAX_VALUE;

    DiskCalls(World world, long diskId, DiskClock clock) {
        this.world = world;
        this.diskId = diskId;
        this.clock = clock;
        names = new DirectoryTree();
    }

    /** Those of a fork. */
    DiskCalls(DiskCalls origin, DiskFaults faults) {
        world = origin.world;
        diskId = origin.diskId;
        clock = origin.clock.stopped(faults);
        names = origin.names.copy();
        rules = origin.rules;
        model = origin.model;
        timeOfDay = origin.timeOfDay;
        nextNodeId = origin.nextNodeId;
        findUnsettled();
    }

    /** Of the files that can still be reached. */
    private void findUnsettled() {
        unsettled.clear();
        names.files().stream().filter(SimFile::isUnsettled).forEach(file -> unsettled.put(file.id, file));
        decided.clear();
        decided.putAll(unsettled);
    }

    void follow(DiskRules newRules) {
        rules = newRules;
        clock.isShared = newRules.isShared();
    }

    long newNodeId() {
        return nextNodeId++;
    }

    int incarnation() {
        return incarnation;
    }

    /** Files opened before are no longer usable. */
    void nextIncarnation() {
        incarnation++;
        watches.clear();
    }

    void checkIncarnation(int opened, String name) {
        verify(opened == incarnation, "%s was opened by incarnation %s, now is %s", name, opened, incarnation);
    }

    /** Begins a call. Returns when. */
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

    /** Running code will find damage, once it begins something new. */
    void damaged() {
        unseenSince = Math.min(unseenSince, world.now());
    }

    /** How many bytes the files hold that can be seen. */
    long used() {
        TreeMap<Long, SimFile> files = new TreeMap<>(); // some may have several names
        names.byPath(false).values().forEach(file -> files.put(file.id, file));
        return files.values().stream().mapToLong(SimFile::allocated).sum();
    }

    /** A call has changed the contents of a file, and was over at a time. */
    void changed(SimFile file, long end) {
        unsettled.put(file.id, file);
        touch(file, end);
    }

    /** Collects the stores to the mapped pages of a range. It takes no time. */
    void collect(SimFile file, long from, long to) {
        if (file.collect(from, to, clock.earliest())) {
            changed(file, clock.earliest());
        }
    }

    /** A call has changed a file or a directory, and was over at a time. */
    void touch(Node node, long end) {
        LongSupplier clockOnTheWall = timeOfDay;
        if (clockOnTheWall != null) {
            node.stamp(world.now(), end, node.stamps().modified(clockOnTheWall.getAsLong()));
        }
    }

    /** A new node has all its times from the call that makes it. */
    void created(Node node, long end, int permissions) {
        LongSupplier clockOnTheWall = timeOfDay;
        long millis = clockOnTheWall == null ? 0 : clockOnTheWall.getAsLong();
        node.stamp(world.now(), end, new Stamps(millis, millis, millis, permissions));
    }

    // Syncs.

    /** Syncs a file, and its names where the rules say so. */
    void sync(SimFile file, String name) throws IOException {
        long start = begin("sync", name);
        long end = clock.end(DiskCall.SYNC, start, 0);
        boolean fails = clock.meets(Kind.FAIL, DiskCall.SYNC, start);
        long resized = file.resizedAt();
        boolean decidedAny = file.sync(fails ? start : end, !fails);
        decided.put(file.id, file);
        if (rules.journaled() && !fails) {
            decidedAny |= names.sync(file, resized, end, true);
        }
        synced(decidedAny, end, fails, name);
    }

    /** Syncs the names of a directory. */
    void sync(Folder folder, String name, String toldAs) throws IOException {
        long start = begin("sync-dir", name);
        long end = clock.end(DiskCall.SYNC, start, 0);
        boolean fails = clock.meets(Kind.FAIL, DiskCall.SYNC, start);
        synced(names.sync(folder, Long.MIN_VALUE, fails ? start : end, !fails), end, fails, toldAs);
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

    /** Settles what is durable by the world's clock, which no crash can precede any more. */
    void settle() {
        boolean any = rules.writesBack() && world.now() >= nextWriteBack && writeBack(world.now());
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

    /** Settles a file. Returns whether nothing is left of what syncs have decided. */
    private boolean isSettled(SimFile file) {
        file.settle(world.now());
        if (!file.isUnsettled()) {
            unsettled.remove(file.id);
        }
        return !file.isDecided();
    }

    /** Writes back what is due at a time. Returns whether there may have been something. */
    private boolean writeBack(long time) {
        nextWriteBack = time + rules.writebackNanos() / 6;
        settledVersion++;
        unsettled.values().forEach(file -> file.writeBack(rules, time));
        decided.putAll(unsettled);
        names.writeBack(rules, time);
        return true;
    }

    // Crashes.

    void crash(long time, Crash crash, Survival survival) {
        settle();
        if (rules.writesBack()) {
            writeBack(time);
        }
        Map<Long, Long> taken = new TreeMap<>();
        Map<String, SimFile> told =
                world.trace().isTold() && survival.isDrawn() ? names.byPath(false) : ImmutableMap.of();
        for (Node node : names.nodes().values()) {
            node.unstampAfter(time);
            if (node instanceof SimFile file) {
                file.undoAfter(time);
                if (crash == Crash.POWER_FAILURE) {
                    long before = survival.lost();
                    file.losePower(time, survival);
                    if (!told.isEmpty()) {
                        taken.put(file.id, survival.lost() - before);
                    }
                }
            }
        }
        names.undoAfter(time);
        if (crash == Crash.POWER_FAILURE) {
            names.losePower(time, survival);
        }
        findUnsettled();
        lost.clear();
        told.forEach((path, file) -> {
            long changes = taken.getOrDefault(file.id, 0L);
            if (changes > 0) {
                lost.add(path + ": " + changes + (changes == 1 ? " change" : " changes") + " not synced");
            }
        });
        settledVersion = durableVersion(time) + 1;
        pendingSyncs.clear();
        clock.crashedAt(time);
        nextIncarnation();
    }

    /** As {@link SimDisk#durableVersion}. */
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
