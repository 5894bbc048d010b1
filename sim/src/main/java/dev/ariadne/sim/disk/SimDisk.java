package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkState;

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
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Files behind a blocking API, on a disk that may fail and lose power; see the package for what survives. Programs written for the
 * simulator use one flat directory, its root; {@link #tree} has all others.
 *
 * <p>Code under test runs ahead of the world under a {@link Cursor}. Each call starts at the cursor, moves it on by the time the call
 * takes, and stamps its effect with both ends. {@link #crash} undoes what was not done by then, so every instant inside a job is a
 * crash point. The stamps never go back: two jobs that use the disk at once are a mistake and found here, unless {@link
 * DiskRules#isShared}.
 */
public final class SimDisk {
    /** The largest file of the flat API. Files of a {@link FileTree} may be larger. */
    public static final int FILE_BYTES_MAX = 1 << 30;

    private final DiskFaults faults;
    private final DiskClock clock;
    private final DiskCalls calls;
    private final DirectoryTree names;
    private final Transfers transfers;

    private long lostByPower;

    /** What was durable before a wipe; null if there was none. */
    private @Nullable SimDisk wiped;

    /** A new, empty disk; {@code id} keys its draws. */
    public SimDisk(World world, long id, DiskTiming timing) {
        faults = new DiskFaults(world);
        clock = new DiskClock(world, timing, faults, world.draws("disk.latency", id));
        calls = new DiskCalls(world, id, clock);
        names = calls.names;
        transfers = new Transfers(calls);
    }

    /** A fork of a disk. */
    private SimDisk(SimDisk origin) {
        faults = new DiskFaults(origin.calls.world);
        calls = new DiskCalls(origin.calls, faults);
        clock = calls.clock;
        names = calls.names;
        transfers = new Transfers(calls);
        wiped = origin.wiped;
    }

    /** Applies the rules from now on. Rules other than {@link DiskRules#JOURNALED} also select {@link DiskModel#STRICT}. */
    public void follow(DiskRules rules) {
        calls.follow(rules);
    }

    /** Chooses the file system. A new disk uses {@link DiskModel#STRICT}. Call this before the disk is used. */
    public void use(DiskModel model) {
        checkState(names.isEmpty(), "The disk already has files. Choose its file system before you use it.");
        calls.use(model);
    }

    /** Returns the file system of this disk. */
    public DiskModel model() {
        return calls.model();
    }

    /** Gives the disk a clock for the times that it keeps of files; without one they are zero. */
    public void tellTime(LongSupplier millisOfDay) {
        calls.timeOfDay = millisOfDay;
    }

    /** Says which names files have only when they are complete, so that nobody takes damage at their end for a write cut short. */
    public void completeFiles(Predicate<String> names) {
        transfers.complete = names;
    }

    /** Hands the disk to a new incarnation. Files opened before are no longer usable. */
    public void attach(Cursor cursor, Draws latency) {
        clock.attach(cursor, latency);
        calls.nextIncarnation();
    }

    /**
     * Takes the disk out of a machine that is down: until it is attached again, calls take no time and never fail, for whoever sets the
     * machine up or looks into it.
     */
    public void detach() {
        clock.detach();
    }

    /** Something to do with a disk. */
    @FunctionalInterface
    public interface Access<T> {
        T run() throws IOException;
    }

    /** Lets a test write or read while the machine may run: the calls take no time and never fail for a fault. */
    public <T> T aside(Access<T> access) {
        Cursor attached = clock.takeCursor();
        try {
            return access.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            clock.giveBack(attached);
        }
    }

    /** All directories, as code sees them whose working directory is the given one. */
    public FileTree tree(String workingDirectory) {
        return new FileTree(calls, transfers, workingDirectory);
    }

    // What code under test calls that uses the root alone.

    /** Creates an empty file, open for reading and writing. Fails where the name is taken. */
    public DiskFile create(String name) throws IOException {
        long start = calls.begin("create", name);
        long end = clock.end(DiskCall.META, start, 0);
        if (names.root.visible.containsKey(name)) {
            throw new FileAlreadyExistsException(name);
        }
        if (clock.room(start, calls::used) == 0) {
            throw clock.refused(name, start);
        }
        SimFile file = new SimFile(calls.newNodeId());
        calls.link(start, end, names.root, name, file, true);
        return new DiskFile(calls, transfers, file, name, FILE_BYTES_MAX);
    }

    /** Opens an existing file for reading and writing. */
    public DiskFile open(String name) throws IOException {
        long start = calls.begin("open", name);
        clock.end(DiskCall.META, start, 0);
        return new DiskFile(calls, transfers, existing(name), name, FILE_BYTES_MAX);
    }

    /** Gives a file another name, atomically; a file that had that name is gone. */
    public void rename(String from, String to) throws IOException {
        long start = calls.begin("rename", from);
        long end = clock.end(DiskCall.META, start, 0);
        calls.rename(start, end, names.root, from, names.root, to, existing(from));
    }

    public void delete(String name) throws IOException {
        long start = calls.begin("delete", name);
        long end = clock.end(DiskCall.META, start, 0);
        calls.unlink(start, end, names.root, name, existing(name));
    }

    /** The names of all files, in ascending order. */
    public List<String> list() throws IOException {
        long start = calls.begin("list", "");
        clock.end(DiskCall.META, start, 0);
        return new ArrayList<>(names.root.visible.keySet());
    }

    /** Makes creations, renames and deletions so far durable. */
    public void syncDirectory() throws IOException {
        calls.sync(names.root, "", "the directory");
    }

    private SimFile existing(String name) throws NoSuchFileException {
        if (names.root.visible.get(name) instanceof SimFile file) {
            return file;
        }
        throw new NoSuchFileException(name);
    }

    // What the simulation does with the disk.

    /**
     * Crashes at a time not before the world's. The process is gone; what survives is visible to the next incarnation.
     *
     * @param draws choose among the outcomes of a power failure
     */
    public void crash(long time, Crash crash, Draws draws) {
        Survival survival = new Survival(draws);
        calls.crash(time, crash, survival);
        lostByPower += survival.lost();
    }

    /** How many writes of a sector, changes of a length and of names power failures have taken that could be seen before. */
    public long lostByPower() {
        return lostByPower;
    }

    /** What the last power failure took of each file, in words; empty where the trace is not told. */
    public List<String> lostLast() {
        return Collections.unmodifiableList(calls.lost);
    }

    /**
     * Puts an empty medium in the place of this one, of which nothing ever comes back. The process must be down; until it is started
     * again, calls take no time and never fail, so that whoever sets the machine up can prepare its disk.
     */
    public void replace() {
        calls.erase();
        wiped = null;
        clock.detach();
    }

    /**
     * What is certain at a time not before the world's: the worst that a power failure then could leave of an undamaged medium. Recovery
     * can really run on it; its calls take no time. Of a medium that was wiped it is what was durable before, for as long as it is empty.
     */
    public SimDisk durableAt(long time) {
        SimDisk before = wiped;
        if (before != null && names.isEmpty()) {
            return before.fork();
        }
        SimDisk worst = fork();
        worst.calls.crash(time, Crash.POWER_FAILURE, Survival.worst());
        worst.names.files().forEach(SimFile::repair);
        return worst;
    }

    /** The same as {@link #durableAt}, only to be read, and only until this disk is used again; so it need not be copied. */
    public DurableView durableView(long time) {
        SimDisk before = wiped;
        if (before != null && names.isEmpty()) {
            return before.durableView(time);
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

    /** A copy in its own right, to try out what this disk shall be spared. Calls on it take no time and never fail. */
    public SimDisk fork() {
        return new SimDisk(this);
    }

    // Damage to the medium. What may be hit is told in Medium.

    /**
     * Lets sectors rot, chosen by chance: one byte of each changes. Jobs that have begun do not see it yet. Returns how many there were
     * to hit.
     */
    public int rot(int sectors, Draws draws) {
        calls.settle();
        calls.damaged();
        return transfers.medium(calls.world.now()).rot(sectors, draws);
    }

    /**
     * Finds that a sector was once written to the place of another, chosen by chance: there its contents are, and its own place is as
     * though nothing had been written. Jobs that have begun do not see it yet. Returns whether there was one to hit.
     */
    public boolean misplace(Draws draws) {
        calls.settle();
        calls.damaged();
        return transfers.medium(calls.world.now()).misplace(draws);
    }

    /** Empties the medium. The process must be down. Unlike {@link #replace}, it counts as damage. */
    public void wipe() {
        SimDisk before = durableAt(calls.world.now());
        calls.erase();
        wiped = before;
    }

    /** All that was once durable and is no longer on the medium. What is written or deleted since is no damage. */
    public List<Damage> damage() {
        calls.settle();
        SimDisk before = wiped;
        if (before == null) {
            return names.damage();
        }
        List<Damage> all = new ArrayList<>();
        before.names.byPath(false).forEach((name, file) -> all.add(new Damage(name, 0, file.size())));
        all.addAll(names.damage());
        return all;
    }

    /**
     * A number that grows whenever {@link #durableAt} may give something new; between equal numbers an oracle can keep what it
     * derived. Meant to be asked with times that do not go back.
     */
    public long durableVersion(long time) {
        return calls.durableVersion(time);
    }

    /** How many reads, writes, truncations and syncs code under test has made, failed ones included. */
    public long completions() {
        return clock.completions();
    }

    /** A hash of all that is visible. */
    public long digest() {
        long digest = 0;
        for (var entry : names.byPath(false).entrySet()) {
            SimFile file = entry.getValue();
            digest = Mixer.fold(digest, Mixer.hash(entry.getKey()));
            digest = Mixer.fold(digest, file.visible().hash(file.size()));
        }
        return digest;
    }

    /** What goes wrong with its calls. */
    public DiskFaults faults() {
        return faults;
    }
}
