package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.host.Disk;
import dev.ariadne.host.HostContract;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A simulated disk with a blocking file API. Calls may fail and the disk may lose power; the package documentation
 * describes which data survives. Programs written for the simulator use only the root directory, and {@link #tree}
 * gives access to all directories.
 *
 * <p>Code under test runs ahead of the world's clock, under a {@link Cursor}. Each call starts at the cursor's time,
 * advances the cursor by its duration, and stamps its effect with both times. {@link #crash} undoes all later effects,
 * so every instant inside a job is a crash point. These timestamps must never decrease, so the disk rejects concurrent
 * use by two jobs, unless {@link DiskRules#isShared} is set.
 */
public final class SimDisk implements Disk {
    /** The maximum file size in the API that uses only the root directory. Files of a {@link FileTree} may be larger. */
    public static final int FILE_BYTES_MAX = 1 << 30;

    private final DiskFaults faults;
    private final DiskClock clock;
    private final DiskCalls calls;
    private final DirectoryTree names;

    private long lostByPower;
    private int powerLosses;
    private int wipes;
    private int boots;
    private long finishedUntil;

    /** The durable state before a wipe; null if the disk was not wiped. */
    private @Nullable SimDisk wiped;

    /** Creates an empty disk. {@code id} is the key of its random streams. */
    @Internal
    public SimDisk(World world, long id, DiskTiming timing) {
        faults = new DiskFaults(world);
        clock = new DiskClock(world, timing, faults, world.draws("disk.latency", id));
        calls = new DiskCalls(world, id, clock);
        names = calls.names;
    }

    /** Creates a fork of a disk. */
    private SimDisk(SimDisk origin) {
        faults = new DiskFaults(origin.calls.world);
        calls = new DiskCalls(origin.calls, faults);
        clock = calls.clock;
        names = calls.names;
        wiped = origin.wiped;
    }

    /** Applies the given rules from now on. Rules other than {@link DiskRules#JOURNALED} also select {@link DiskModel#STRICT}. */
    @Internal
    public void follow(DiskRules rules) {
        calls.follow(rules);
    }

    /** Chooses the file system. A new disk uses {@link DiskModel#STRICT}. Call this before the disk is used. */
    @Internal
    public void use(DiskModel model) {
        checkState(names.isEmpty(), "The disk already has files. Choose its file system before you use it.");
        calls.use(model);
    }

    /** Returns the file system of this disk. */
    @Internal
    public DiskModel model() {
        return calls.model();
    }

    /** Sets the listener that receives a description of the files if they are about to exhaust the JVM's heap. */
    @Internal
    public void onFullHeap(Consumer<String> listener) {
        calls.heap.listener = listener;
    }

    /** Frees the memory of all files, for a run that has failed. Unlike {@link #wipe}, this method keeps no record of the lost data. */
    @Internal
    public void discardFiles() {
        calls.discardFiles();
    }

    /** Sets the clock that provides file times. Without a clock, all file times are zero. */
    @Internal
    public void tellTime(LongSupplier millisOfDay) {
        calls.timeOfDay = millisOfDay;
    }

    /**
     * Declares which names the program gives to files only after it has written them completely. Corruption at the end
     * of such a file cannot be mistaken for a torn write.
     */
    public void completeFiles(Predicate<String> names) {
        calls.transfers.complete = names;
    }

    /** Counts a boot, and returns its number. The count is durable at once, and is lost with the medium. */
    @Internal
    public int countBoot() {
        return ++boots;
    }

    /** Attaches the disk to a new incarnation of the process. Files that were opened earlier are no longer usable. */
    @Internal
    public void attach(Cursor cursor, Draws latency) {
        clock.attach(cursor, latency);
        calls.nextIncarnation();
    }

    /**
     * Detaches the disk from a machine that is down, for setup or inspection. Until it is attached again, calls take no
     * time and never fail.
     */
    @Internal
    public void detach() {
        clock.swapCursor(null);
    }

    /** An operation on a disk. */
    @FunctionalInterface
    public interface Access<T> {
        T run() throws IOException;
    }

    /** Lets a test read or write even while the machine runs. The calls take no time, and faults do not affect them. */
    public <T> T aside(Access<T> access) {
        Cursor attached = clock.swapCursor(null);
        try {
            return access.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            clock.swapCursor(attached);
        }
    }

    /** Declares the calls that have begun to be complete, so that no crash undoes them. */
    @Internal
    public void finishCalls() {
        finishedUntil = clock.latestEnd();
    }

    /** Returns a view of all directories with the given working directory. */
    @Internal
    public FileTree tree(String workingDirectory) {
        return new FileTree(calls, workingDirectory);
    }

    // The API for code under test that uses only the root directory.

    /** Creates an empty file, open for reading and writing. Fails if the name exists. */
    @Override
    public DiskFile create(String name) throws IOException {
        checkName(name);
        long start = calls.begin("create", name);
        long end = clock.end(DiskCall.META, start, 0);
        if (names.root.visible.containsKey(name)) {
            throw new FileAlreadyExistsException(name);
        }
        SimFile file = new SimFile(calls.newNodeId(name, start));
        calls.link(start, end, names.root, name, file, true);
        return new DiskFile(calls, file, name, FILE_BYTES_MAX);
    }

    /** Opens an existing file for reading and writing. */
    @Override
    public DiskFile open(String name) throws IOException {
        checkName(name);
        calls.metaCall("open", name);
        return new DiskFile(calls, existing(name), name, FILE_BYTES_MAX);
    }

    /** Renames a file atomically, and replaces an existing target. */
    @Override
    public void rename(String from, String to) throws IOException {
        checkName(from);
        checkName(to);
        long start = calls.begin("rename", from);
        long end = clock.end(DiskCall.META, start, 0);
        calls.rename(start, end, names.root, from, names.root, to, existing(from));
    }

    @Override
    public void delete(String name) throws IOException {
        checkName(name);
        long start = calls.begin("delete", name);
        long end = clock.end(DiskCall.META, start, 0);
        calls.unlink(start, end, names.root, name, existing(name));
    }

    /** The names of all files, in ascending order. */
    @Override
    public List<String> list() throws IOException {
        calls.metaCall("list", "");
        return new ArrayList<>(names.root.visible.keySet());
    }

    /** Makes all earlier creations, renames and deletions durable. */
    @Override
    public void syncDirectory() throws IOException {
        calls.sync(names.root, "", "the directory");
    }

    private void checkName(String name) {
        HostContract.checkFileName(name, names.root.visible.navigableKeySet());
    }

    private SimFile existing(String name) throws NoSuchFileException {
        if (names.root.visible.get(name) instanceof SimFile file) {
            return file;
        }
        throw new NoSuchFileException(name);
    }

    // Methods for the simulator.

    /**
     * Applies a crash at the given time, which must not be earlier than the world's current time. The next incarnation
     * sees the surviving data.
     *
     * @param draws chooses among the outcomes of a power loss
     */
    @Internal
    public void crash(long time, Crash crash, Draws draws) {
        Survival survival = new Survival(draws);
        calls.crash(Math.max(time, finishedUntil), crash, survival);
        lostByPower += survival.lost();
        powerLosses += crash == Crash.POWER_FAILURE ? 1 : 0;
    }

    /** Returns how often this disk has lost power. */
    @Internal
    public int powerLosses() {
        return powerLosses;
    }

    /** Returns how often this disk has been {@linkplain #wipe wiped}. */
    @Internal
    public int wipes() {
        return wipes;
    }

    /**
     * Returns how many changes power losses have discarded. It counts the sector writes, length changes and directory
     * operations that had been visible.
     */
    @Internal
    public long lostByPower() {
        return lostByPower;
    }

    /** Describes each file's losses in the last power loss. Empty unless the run is traced. */
    @Internal
    public List<String> lostLast() {
        return Collections.unmodifiableList(calls.lost);
    }

    /**
     * Permanently replaces the medium with an empty one. The process must be down. Until it restarts, calls take no
     * time and never fail, so that setup code can prepare the disk.
     */
    @Internal
    public void replace() {
        calls.erase();
        boots = 0;
        wiped = null;
        clock.swapCursor(null);
    }

    /**
     * Returns the state that is guaranteed to be durable at the given time, which must not be earlier than the world's
     * current time. This is the result of the worst possible power loss on an uncorrupted medium. Recovery code can run
     * on the returned disk, whose calls take no time. If the disk was wiped and is still empty, the result is the
     * durable state from before the wipe.
     */
    @Internal
    public SimDisk durableAt(long time) {
        if (wiped != null && names.isEmpty()) {
            return wiped.fork();
        }
        SimDisk worst = fork();
        worst.calls.crash(time, Crash.POWER_FAILURE, Survival.worst());
        worst.names.files().forEach(SimFile::repair);
        return worst;
    }

    /**
     * Like {@link #durableAt}, but without a copy. The view is read-only, and is valid only until this disk is used
     * again.
     */
    @Internal
    public DurableView durableView(long time) {
        if (wiped != null && names.isEmpty()) {
            return wiped.durableView(time);
        }
        TreeMap<String, SimFile> files = new TreeMap<>();
        DirectoryTree source = calls.model() == DiskModel.STRICT ? names : durableAt(time).names;
        source.durableAt(time).forEach((name, node) -> {
            if (node instanceof SimFile file) {
                files.put(name, file.settledAt(time));
            }
        });
        return new DurableView(files);
    }

    /**
     * Returns an independent copy, for experiments that must not affect this disk. Its calls take no time and never
     * fail.
     */
    @Internal
    public SimDisk fork() {
        return new SimDisk(this);
    }

    // Corruption. Medium defines which sectors are eligible.

    /**
     * Changes one byte in each of the given number of random sectors. Jobs that have already begun do not see the
     * change. Returns the number of sectors that were corrupted.
     */
    @Internal
    public int rot(int sectors, Draws draws) {
        calls.settle();
        calls.damaged();
        return calls.transfers.medium(calls.world.now()).rot(sectors, draws);
    }

    /**
     * Simulates an earlier misdirected write: the contents of a random sector overwrite another sector, and the
     * original sector appears unwritten. Jobs that have already begun do not see the change. Returns whether there was
     * an eligible sector.
     */
    @Internal
    public boolean misplace(Draws draws) {
        calls.settle();
        calls.damaged();
        return calls.transfers.medium(calls.world.now()).misplace(draws);
    }

    /** Empties the medium. The process must be down. Unlike {@link #replace}, a wipe counts as corruption. */
    @Internal
    public void wipe() {
        SimDisk before = durableAt(calls.world.now());
        calls.erase();
        boots = 0;
        wiped = before;
        wipes++;
    }

    /**
     * Returns the corrupted ranges, whose data was once durable but is no longer on the medium. Ranges that the program
     * has since overwritten or deleted are omitted.
     */
    @Internal
    public List<Damage> damage() {
        calls.settle();
        if (wiped == null) {
            return names.damage();
        }
        List<Damage> all = new ArrayList<>();
        wiped.names.byPath(false).forEach((name, file) -> all.add(new Damage(name, 0, file.size())));
        all.addAll(names.damage());
        return all;
    }

    /**
     * Returns a number that increases whenever the result of {@link #durableAt} may have changed, so that oracles can
     * cache their results. The times of successive calls should not decrease.
     */
    @Internal
    public long durableVersion(long time) {
        return calls.durableVersion(time);
    }

    /** Returns the number of reads, writes, truncations and syncs by code under test, including failed ones. */
    @Internal
    public long completions() {
        return clock.completions();
    }

    /** Returns a hash of the visible state. */
    @Internal
    public long digest() {
        long digest = 0;
        for (var entry : names.byPath(false).entrySet()) {
            SimFile file = entry.getValue();
            digest = Mixer.fold(digest, Mixer.hash(entry.getKey()));
            digest = Mixer.fold(digest, file.hash());
        }
        return digest;
    }

    /** Returns the object that manages the faults of this disk's calls. */
    public DiskFaults faults() {
        return faults;
    }

    /** Returns the bytes that the files occupy. */
    @Internal
    public long usedBytes() {
        return calls.used();
    }
}
