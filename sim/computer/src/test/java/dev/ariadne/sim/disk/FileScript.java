package dev.ariadne.sim.disk;

import com.google.common.base.Splitter;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Runs scripts of file operations on a simulated disk. Steps are separated by semicolons, and H is the name of a handle.
 *
 * <pre>
 * open H PATH     opens or creates a file       write H OFFSET LENGTH LETTER     rename FROM TO     mkdir PATH
 * reset H PATH    the same, with O_TRUNC        truncate H LENGTH                link FROM TO       syncdir PATH
 * close H         fsync H       fdatasync H     unlink PATH
 * wait            waits for write-back that has begun
 * idle            waits until everything is durable
 * sleep MILLIS    lets time pass (only in simulation)
 * kill            kills the process (only in simulation)
 * </pre>
 *
 * <p>An outcome lists all paths, with run-length encoded contents: {@code a=100x+20_} is 100 times {@code x} and then 20 zeros.
 */
final class FileScript {
    private static final long MILLISECOND = 1_000_000;
    private static final DiskTiming TIMING = new DiskTiming(5_000, 5_000, 7_000, 500, 200_000, 0, 0);

    final World world;
    final SimDisk disk;
    private final Cursor cursor = new Cursor();
    private final FileTree tree;
    private final TreeMap<String, DiskFile> handles = new TreeMap<>();

    FileScript(DiskModel model, long seed) {
        world = new World(seed);
        disk = new SimDisk(world, 0, TIMING);
        disk.use(model);
        disk.follow(DiskRules.JOURNALED);
        tree = disk.tree("/");
        boot();
    }

    private void boot() {
        disk.attach(cursor, world.draws("latency", world.now()));
        cursor.open(world.now(), world.now());
    }

    long now() {
        return cursor.now();
    }

    /** Runs a script. The world's clock stays at the start of the last step, so a crash can interrupt that step. */
    FileScript run(String script) {
        for (String step : Splitter.on(';').trimResults().split(script)) {
            world.runUntil(now());
            try {
                step(Splitter.on(' ').splitToList(step));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return this;
    }

    /** Runs a script with random pauses between its steps, as a real process that shares its CPU would. */
    FileScript runWithPauses(String script) {
        Draws draws = world.draws("pauses");
        double chance = draws.nextDouble();
        for (String step : Splitter.on(';').split(script)) {
            run(step);
            cursor.advance(draws.chance(chance) ? MILLISECOND << (2 * draws.nextInt(2)) : 0);
        }
        return this;
    }

    private void step(List<String> words) throws IOException {
        String last = words.get(words.size() - 1);
        switch (words.get(0)) {
            case "open" -> handles.put(words.get(1), tree.open(last, 0644, Opening.CREATE));
            case "reset" -> handles.put(words.get(1), tree.open(last, 0644, Opening.CREATE, Opening.TRUNCATE));
            case "write" -> {
                byte[] bytes = DiskRig.filled(Integer.parseInt(words.get(3)), last.charAt(0));
                file(words).write(Long.parseLong(words.get(2)), ByteBuffer.wrap(bytes));
            }
            case "truncate" -> file(words).truncate(Long.parseLong(last));
            case "fsync" -> file(words).sync();
            case "fdatasync" -> file(words).syncData();
            case "close" -> file(words).close();
            case "rename" -> tree.rename(words.get(1), last);
            case "link" -> tree.link(last, words.get(1));
            case "unlink" -> tree.delete(last);
            case "mkdir" -> tree.createDirectory(last, 0755);
            case "syncdir" -> tree.open(last, 0).sync();
            case "wait" -> cursor.advance(MILLISECOND);
            case "idle" -> cursor.advance(90_000 * MILLISECOND);
            case "sleep" -> cursor.advance(Long.parseLong(last) * MILLISECOND);
            case "kill" -> crash(now(), Crash.PROCESS_KILL);
            default -> throw new IllegalArgumentException("unknown step: " + words);
        }
    }

    private DiskFile file(List<String> words) {
        return Objects.requireNonNull(handles.get(words.get(1)));
    }

    FileScript crash(long time, Crash crash) {
        cursor.close();
        world.runUntil(time);
        disk.crash(time, crash, world.draws("crash", time));
        boot();
        return this;
    }

    /** Cuts the power after the last step, and returns the outcome. */
    String losePower() {
        return describe(crash(now(), Crash.POWER_FAILURE).disk);
    }

    static String describe(SimDisk disk) {
        return String.join(" ", disk.aside(() -> describe(disk.tree("/"), "")));
    }

    private static List<String> describe(FileTree tree, String prefix) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String name : tree.list("/" + prefix)) {
            String path = prefix + name;
            if (tree.peek(path) == Kind.DIRECTORY) {
                entries.add(path + "/");
                entries.addAll(describe(tree, path + "/"));
            } else {
                entries.add(path + "=" + runs(DiskRig.contents(tree.open(path, 0))));
            }
        }
        return entries;
    }

    private static String runs(byte[] bytes) {
        List<String> runs = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= bytes.length; to++) {
            if (to == bytes.length || bytes[to] != bytes[from]) {
                runs.add(Integer.toString(to - from) + (bytes[from] == 0 ? '_' : (char) bytes[from]));
                from = to;
            }
        }
        return String.join("+", runs);
    }
}
