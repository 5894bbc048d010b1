package dev.ariadne.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Compares the directories of a disk with a naive reference model. It runs small scripts in nested directories, crashes
 * them at every instant, and checks several outcomes of each crash.
 */
class NamesPropertyTest {
    private static final List<String> PATHS =
            List.of("/a", "/b", "/c", "/a/x", "/a/y", "/b/x", "/b/y", "/a/x/z", "/b/x/z", "/c/x");

    @Tag("live")
    @Property(seed = "47", tries = 200)
    void crash_outcomes_match_the_reference_model_in_many_more_scripts(@ForAll long seed) throws IOException {
        a_crash_at_any_instant_leaves_what_the_rules_allow(seed);
    }

    @Property(seed = "47", tries = 40)
    void a_crash_at_any_instant_leaves_what_the_rules_allow(@ForAll long seed) throws IOException {
        DiskRig rig = new DiskRig(seed);
        Draws draws = Draws.of(seed, "script");
        boolean journaled = draws.nextBoolean();
        rig.disk.follow(journaled ? DiskRules.JOURNALED : DiskRules.BARE);
        NaiveNames twin = new NaiveNames();
        for (int job = 0; job < 4; job++) {
            rig.catchUp();
            long begin = rig.now();
            TreeSet<Long> instants = new TreeSet<>(List.of(begin));
            for (int call = draws.nextInt(12); call >= 0; call--) {
                call(rig, draws, twin, journaled);
                instants.addAll(List.of(rig.now() - 1, rig.now()));
            }
            assertThat(picture(rig.disk.fork())).isEqualTo(twin.visible());
            for (long time : instants) {
                if (time >= begin) {
                    checkInstant(rig, twin.copy(), time);
                }
            }
            if (draws.nextInt(3) == 0) {
                long time = begin + draws.nextLong(rig.now() - begin + 1);
                rig.crash(time, Crash.PROCESS_KILL);
                twin.kill(time);
                assertThat(picture(rig.disk.fork())).isEqualTo(twin.visible());
            }
        }
    }

    /** Makes one call on the disk and, if it succeeds, on the model. */
    private static void call(DiskRig rig, Draws draws, NaiveNames twin, boolean journaled) throws IOException {
        FileTree tree = rig.disk.tree("/");
        String path = PATHS.get(draws.nextInt(PATHS.size()));
        String other = PATHS.get(draws.nextInt(PATHS.size()));
        long start = rig.now();
        try {
            switch (draws.nextInt(8)) {
                case 0, 1 -> {
                    tree.createDirectory(path, 0755);
                    twin.create(rig.now(), path);
                }
                case 2 -> {
                    tree.open(path, 0644, Opening.NEW);
                    twin.create(rig.now(), path);
                }
                case 3 -> {
                    tree.link(path, other);
                    twin.link(rig.now(), path, other);
                }
                case 4 -> {
                    tree.delete(path);
                    twin.delete(rig.now(), path);
                }
                case 5, 6 -> {
                    tree.rename(path, other);
                    twin.rename(rig.now(), path, other);
                }
                default -> sync(rig, tree, draws.nextInt(3) == 0 ? "/" : path, draws.nextInt(4) == 0, twin, journaled);
            }
        } catch (FileSystemException e) {
            assertThat(rig.now()).as("even what fails takes time").isGreaterThan(start);
        }
    }

    private static void sync(DiskRig rig, FileTree tree, String path, boolean fails, NaiveNames twin, boolean journaled)
            throws IOException {
        DiskFile file = tree.open(path, 0);
        long start = rig.now();
        if (fails) {
            rig.disk.faults().fail(DiskCall.SYNC, start, start + 1, 1);
        }
        try {
            file.sync();
        } catch (IOException e) {
            assertThat(fails).isTrue();
        }
        if (file.isDirectory() || (journaled && !fails)) {
            twin.sync(start, rig.now(), path, fails);
        }
    }

    private static void checkInstant(DiskRig rig, NaiveNames twin, long time) throws IOException {
        twin.kill(time);
        SimDisk killed = rig.disk.fork();
        killed.crash(time, Crash.PROCESS_KILL, rig.world.draws("none"));
        assertThat(picture(killed)).as("killed at %d", time).isEqualTo(twin.visible());
        List<Map<String, Long>> allowed = twin.outcomes(time);
        assertThat(picture(rig.disk.durableAt(time)))
                .as("worst case at %d", time)
                .isEqualTo(allowed.get(0));
        for (int outcome = 0; outcome < 4; outcome++) {
            assertThat(picture(rig.tryPowerFailure(time, outcome)))
                    .as("outcome %d at %d", outcome, time)
                    .isIn(allowed);
        }
    }

    /** Returns the node ID for each path. */
    private static Map<String, Long> picture(SimDisk disk) throws IOException {
        Map<String, Long> picture = new TreeMap<>();
        add(disk.tree("/"), "/", picture);
        return picture;
    }

    private static void add(FileTree tree, String path, Map<String, Long> picture) throws IOException {
        Attributes attributes = tree.attributes(path, false);
        picture.put(path, attributes.id());
        if (attributes.kind() == Kind.DIRECTORY) {
            for (String name : tree.list(path)) {
                add(tree, (path.equals("/") ? "" : path) + "/" + name, picture);
            }
        }
    }
}
