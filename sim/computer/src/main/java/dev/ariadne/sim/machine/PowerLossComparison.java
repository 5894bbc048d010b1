package dev.ariadne.sim.machine;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.file.FileActivities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.KeptData;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records what each power loss discards on one machine of a traced run. It compares the files after the power loss with the files as they would have
 * been if the process had only been killed. It is therefore independent of the disk model. It reads only copies of the disk, and leaves any change to the {@link DataKeeper}.
 */
final class PowerLossComparison {
    private static final int PAGE = 4_096;

    /** Bounds the time spent on a huge sparse file. */
    private static final long COMPARED_BYTES_MAX = 1L << 32;

    private final World world;
    private final int machine;
    private final SimDisk disk;

    /** Null unless the run is an experiment that keeps data of this machine. */
    private final @Nullable DataKeeper keeper;

    /** The paths that the current comparison has found to differ. */
    private final Set<String> changed = new TreeSet<>();

    /** The files as the last process left them; null while a process runs. */
    private @Nullable SimDisk before;

    private PowerLossComparison(World world, int machine, SimDisk disk) {
        this.world = world;
        this.machine = machine;
        this.disk = disk;
        KeptData kept = world.trace().keptData();
        keeper = kept != null && kept.machines().contains(machine) ? new DataKeeper(kept, disk) : null;
    }

    static PowerLossComparison start(World world, int machine, SimDisk disk) {
        PowerLossComparison comparison = new PowerLossComparison(world, machine, disk);
        world.trace().watch(comparison::onEvent);
        return comparison;
    }

    /** Must be called before the buffers of an ending process are discarded. */
    void processEnds(UnflushedBuffers buffers) {
        if (keeper != null) {
            keeper.save(buffers);
        }
    }

    /** Must be called when a process has ended, before the disk crashes. */
    void processEnded() {
        SimDisk copy = disk.fork();
        copy.crash(world.now(), Crash.PROCESS_KILL, world.draws("comparison")); // undoes the calls in flight
        before = copy;
    }

    private void onEvent(Event event) {
        SimDisk old = before;
        if (old == null || event.subject() != machine) {
            return;
        }
        if (event.is(EventKind.START)) {
            before = null;
        } else if (event.isPowerLoss()) {
            SimDisk left = disk.fork();
            before = left;
            try {
                changed.clear();
                compare(old.tree("/"), left.tree("/"));
                if (keeper != null) {
                    for (String path : changed) {
                        keeper.restore(path, old);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (keeper != null && event.isAnyOf(EventKind.CRASH, EventKind.HALT, EventKind.POWER_LOSS)) {
            keeper.flush(old);
            before = disk.fork();
        }
    }

    private void compare(FileTree old, FileTree left) throws IOException {
        Map<String, Attributes> oldEntries = list(old, "", new TreeMap<>());
        Map<String, Attributes> leftEntries = list(left, "", new TreeMap<>());
        for (Map.Entry<String, Attributes> entry : oldEntries.entrySet()) {
            String path = entry.getKey();
            Attributes was = entry.getValue();
            Attributes is = leftEntries.get(path);
            boolean isFile = was.kind() == Attributes.Kind.FILE;
            if (is == null || is.id() != was.id()) {
                String state = is == null ? Activity.MISSING : Activity.REVERTED;
                record(Kind.LOST_NAME, path, was.id(), 0, isFile ? was.size() : 0, state);
            } else if (isFile) {
                compare(path, old.open(path, 0), left.open(path, 0));
            }
        }
        leftEntries.forEach((path, is) -> {
            if (!oldEntries.containsKey(path)) {
                record(Kind.LOST_NAME, path, is.id(), 0, 0, Activity.REAPPEARED);
            }
        });
    }

    private static Map<String, Attributes> list(FileTree tree, String directory, Map<String, Attributes> into)
            throws IOException {
        for (String name : tree.peekNames(directory + "/")) {
            String path = directory + "/" + name;
            Attributes attributes = tree.attributes(path, false);
            into.put(path, attributes);
            if (attributes.kind() == Attributes.Kind.DIRECTORY) {
                list(tree, path, into);
            }
        }
        return into;
    }

    private void compare(String path, DiskFile old, DiskFile left) throws IOException {
        long oldSize = old.size();
        long leftSize = left.size();
        long common = Math.min(oldSize, leftSize);
        long first = common;
        long lost = oldSize - common;
        ByteBuffer was = ByteBuffer.allocate(PAGE);
        ByteBuffer is = ByteBuffer.allocate(PAGE);
        for (long at = 0; at < Math.min(common, COMPARED_BYTES_MAX); at += PAGE) {
            if (old.isHole(at) && left.isHole(at)) {
                continue;
            }
            int length = Math.min(old.peek(at, was.clear()), left.peek(at, is.clear()));
            int start = Arrays.mismatch(was.array(), 0, length, is.array(), 0, length);
            if (start >= 0) {
                int end = length;
                while (was.get(end - 1) == is.get(end - 1)) {
                    end--;
                }
                first = Math.min(first, at + start);
                lost += end - start;
            }
        }
        if (lost > 0) {
            int length = old.peek(first, was.clear().limit((int) Math.min(PAGE, lost)));
            record(
                    Kind.LOST_DATA,
                    path,
                    old.id(),
                    first,
                    lost,
                    ActivityLog.excerpt(was.rewind().limit(length)));
            if (leftSize == 0) {
                record(Kind.LEFT_EMPTY, path, old.id(), 0, 0, "");
            }
        }
    }

    private void record(Kind kind, String path, long id, long position, long bytes, String text) {
        changed.add(path);
        world.trace()
                .add(
                        world.now(),
                        machine,
                        Origin.NONE,
                        kind,
                        FileActivities.nameOf(path),
                        0,
                        id,
                        position,
                        bytes,
                        text);
    }
}
