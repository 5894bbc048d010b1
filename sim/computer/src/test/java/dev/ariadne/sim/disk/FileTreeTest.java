package dev.ariadne.sim.disk;

import static dev.ariadne.sim.disk.DiskRig.ascii;
import static dev.ariadne.sim.disk.DiskRig.contents;
import static dev.ariadne.sim.disk.DiskRig.filled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.FileTree.Opening;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests directories, links and the rules that a file system adds. */
class FileTreeTest {
    private static final int OUTCOMES = 200;
    private static final long SECOND = 1_000_000_000;

    private final DiskRig rig = new DiskRig();
    private final SimDisk disk = rig.disk;
    private final FileTree tree = disk.tree("/home");

    private DiskFile create(String path, String text) throws IOException {
        DiskFile file = tree.open(path, 0644, Opening.CREATE);
        file.write(0, ByteBuffer.wrap(ascii(text)));
        return file;
    }

    private static String text(SimDisk from, String path) throws IOException {
        return new String(contents(from.tree("/").open(path, 0)), StandardCharsets.US_ASCII);
    }

    // Names.

    @Test
    void directories_hold_files_and_directories() throws IOException {
        tree.createDirectory("/home", 0755);
        tree.createDirectory("a", 0755);
        create("a/f", "x");
        create("/home/a/../g", "y");
        assertThat(tree.list("/home")).containsExactly("a", "g");
        assertThat(tree.list("a")).containsExactly("f");
        assertThat(text(disk, "/home/a/f")).isEqualTo("x");
        assertThatExceptionOfType(DirectoryNotEmptyException.class).isThrownBy(() -> tree.delete("a"));
        assertThatExceptionOfType(FileAlreadyExistsException.class).isThrownBy(() -> tree.createDirectory("g", 0755));
        assertThatExceptionOfType(NotDirectoryException.class).isThrownBy(() -> tree.list("g"));
        assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(() -> create("b/f", ""));
        assertThatIOException().isThrownBy(() -> create("g/f", "")).withMessage("g/f: Not a directory");
        tree.delete("a/f");
        tree.delete("a");
        assertThat(tree.list(".")).containsExactly("g");
    }

    @Test
    void the_flat_directory_is_the_root() throws IOException {
        disk.create("f").write(0, ByteBuffer.wrap(ascii("x")));
        tree.createDirectory("/d", 0755);
        assertThat(text(disk, "/f")).isEqualTo("x");
        assertThat(disk.list()).containsExactly("d", "f");
        assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(() -> disk.open("d"));
        assertThat(disk.durableView(rig.now()).list()).isEmpty();
    }

    @Test
    void directory_moves_with_its_contents_but_not_into_itself() throws IOException {
        tree.createDirectory("/a", 0755);
        tree.createDirectory("/b", 0755);
        create("/a/f", "x");
        assertThatIOException().isThrownBy(() -> tree.rename("/a", "/a/c")).withMessageEndingWith("Invalid argument");
        tree.rename("/a", "/b/c");
        assertThat(text(disk, "/b/c/f")).isEqualTo("x");
        assertThat(tree.realPath("/b/c/../c/f")).isEqualTo("/b/c/f");
        tree.createDirectory("/e", 0755);
        assertThatIOException().isThrownBy(() -> tree.rename("/e", "/b")).withMessageEndingWith("Directory not empty");
        assertThatIOException().isThrownBy(() -> tree.rename("/b/c/f", "/e")).withMessageEndingWith("Is a directory");
        tree.rename("/b", "/e");
        assertThat(disk.list()).containsExactly("e");
    }

    @Test
    void a_file_may_have_several_names_and_none_while_it_is_open() throws IOException {
        DiskFile file = create("/f", "x");
        tree.link("/g", "/f");
        assertThat(tree.attributes("/g", true).links()).isEqualTo(2);
        assertThat(tree.attributes("/g", true).id()).isEqualTo(file.id());
        tree.delete("/f");
        assertThat(text(disk, "/g")).isEqualTo("x");
        tree.delete("/g");
        file.append(ByteBuffer.wrap(ascii("yz")));
        assertThat(contents(file)).isEqualTo(ascii("xyz"));
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void intermediate_links_are_always_followed_and_final_links_on_request() throws IOException {
        tree.createDirectory("/d", 0755);
        create("/d/f", "x");
        tree.symlink("/l", "d");
        tree.symlink("/d/m", "../l/f");
        assertThat(text(disk, "/l/m")).isEqualTo("x");
        assertThat(tree.realPath("/l/m")).isEqualTo("/d/f");
        assertThat(tree.readLink("/l")).isEqualTo("d");
        assertThat(tree.attributes("/l", false).kind()).isEqualTo(Kind.SYMBOLIC_LINK);
        assertThat(tree.attributes("/l", true).kind()).isEqualTo(Kind.DIRECTORY);
        tree.symlink("/new", "/d/n");
        create("/new", "y");
        assertThat(text(disk, "/d/n")).isEqualTo("y");
        tree.symlink("/loop", "loop");
        assertThatIOException().isThrownBy(() -> create("/loop", "")).withMessageContaining("Too many levels");
    }

    @Test
    void file_times_follow_the_wall_clock_and_a_crash_undoes_unfinished_updates() throws IOException {
        long[] clock = {1000};
        disk.tellTime(() -> clock[0]);
        DiskFile file = create("/f", "x");
        clock[0] = 2000;
        long before = rig.now();
        file.write(0, ByteBuffer.wrap(ascii("y")));
        assertThat(tree.attributes("/f", true).stamps()).isEqualTo(new Attributes.Stamps(1000, 2000, 1000, 0644));
        rig.crash(before, Crash.PROCESS_KILL);
        assertThat(tree.attributes("/f", true).stamps().modifiedMillis()).isEqualTo(1000);
    }

    // Durability.

    @Test
    void all_directories_keep_a_prefix_of_their_operations_together() throws IOException {
        tree.createDirectory("/a", 0755);
        tree.createDirectory("/b", 0755);
        create("/a/f", "").sync();
        disk.syncDirectory();
        tree.open("/a", 0).sync();
        rig.catchUp();
        tree.rename("/a/f", "/b/f");
        create("/a/g", "");
        TreeSet<String> outcomes = new TreeSet<>();
        for (int outcome = 0; outcome < OUTCOMES; outcome++) {
            FileTree left = rig.tryPowerFailure(rig.now(), outcome).tree("/");
            outcomes.add(left.list("/a") + " " + left.list("/b"));
        }
        assertThat(outcomes).containsExactlyInAnyOrder("[f] []", "[] [f]", "[g] [f]");
    }

    @Test
    void directory_sync_persists_its_entries_and_all_earlier_operations() throws IOException {
        tree.createDirectory("/a", 0755);
        tree.createDirectory("/b", 0755);
        create("/a/f", "");
        create("/b/g", "");
        tree.open("/a", 0).sync();
        FileTree worst = disk.durableAt(rig.now()).tree("/");
        assertThat(worst.list("/a")).containsExactly("f");
        assertThat(worst.list("/b")).isEmpty();
    }

    @Test
    void journaled_file_sync_persists_its_name_and_earlier_names() throws IOException {
        disk.follow(DiskRules.JOURNALED);
        tree.createDirectory("/d", 0755);
        create("/d/snapshot", "old");
        DiskFile log = create("/d/log", "new");
        create("/d/later", "");
        log.sync();
        SimDisk worst = disk.durableAt(rig.now());
        assertThat(worst.tree("/").list("/d")).containsExactly("log", "snapshot");
        assertThat(text(worst, "/d/log")).isEqualTo("new");
        assertThat(text(worst, "/d/snapshot"))
                .as("its name says nothing of its contents")
                .isEmpty();
        disk.follow(new DiskRules(false, DiskRules.JOURNALED.writebackNanos(), true));
        create("/d/another", "").sync();
        assertThat(disk.durableAt(rig.now()).tree("/").list("/d")).doesNotContain("another");
    }

    @Test
    void journaled_sync_of_a_grown_file_persists_all_earlier_names() throws IOException {
        disk.follow(DiskRules.JOURNALED);
        DiskFile log = create("/log", "old");
        log.sync();
        create("/properties.new", "");
        tree.rename("/properties.new", "/properties");
        log.write(0, ByteBuffer.wrap(ascii("new")));
        log.sync();
        assertThat(disk.durableAt(rig.now()).list())
                .as("it is as long as before")
                .containsExactly("log");
        log.write(3, ByteBuffer.wrap(ascii("er")));
        create("/later", "");
        log.sync();
        assertThat(disk.durableAt(rig.now()).list()).containsExactly("log", "properties");
    }

    @Test
    void unsynced_changes_are_eventually_written_back() throws IOException {
        disk.follow(DiskRules.JOURNALED);
        create("/f", "x");
        rig.cursor.advance(29 * SECOND);
        rig.catchUp();
        create("/g", "y");
        assertThat(disk.durableAt(rig.now()).list()).isEmpty();
        rig.cursor.advance(7 * SECOND);
        rig.catchUp();
        SimDisk worst = disk.durableAt(rig.now());
        assertThat(worst.list()).containsExactly("f");
        assertThat(text(worst, "/f")).isEqualTo("x");
        rig.crash(rig.now() + 60 * SECOND, Crash.POWER_FAILURE);
        assertThat(text(disk, "/g")).isEqualTo("y");
    }

    // Shared disks.

    @Test
    void callers_that_share_a_disk_wait_for_one_another_but_not_for_syncs() throws IOException {
        disk.follow(DiskRules.JOURNALED);
        DiskFile file = create("/f", "x");
        long start = rig.now();
        file.sync();
        long synced = rig.now();
        rig.cursor.close();
        rig.cursor.open(start, start);
        file.write(1, ByteBuffer.wrap(ascii("y")));
        assertThat(rig.now()).isBetween(start + DiskRig.WRITE, start + 2 * DiskRig.WRITE);
        long written = rig.now();
        rig.cursor.close();
        rig.cursor.open(start, start);
        file.write(2, ByteBuffer.wrap(ascii("z")));
        assertThat(rig.now()).isGreaterThanOrEqualTo(written + DiskRig.WRITE);
        assertThat(text(disk.durableAt(synced), "/f")).isEqualTo("x");
    }

    @Test
    void sparse_write_at_a_large_offset_is_cheap() throws IOException {
        DiskFile file = create("/log", "x");
        for (int i = 0; i < 100; i++) {
            file.write((i + 1) * (10L << 20) - 1, ByteBuffer.wrap(new byte[1]));
        }
        file.write(1, ByteBuffer.wrap(filled(5000, 'y')));
        file.sync();
        rig.crash(rig.now(), Crash.POWER_FAILURE);
        assertThat(tree.attributes("/log", true).size()).isEqualTo(1000L << 20);
        ByteBuffer into = ByteBuffer.allocate(8);
        tree.open("/log", 0).read(4998, into);
        assertThat(into.array()).containsExactly('y', 'y', 'y', 0, 0, 0, 0, 0);
    }
}
