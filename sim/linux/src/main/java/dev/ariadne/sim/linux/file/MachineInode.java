package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.disk.DiskNode;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.file.PosixFile;
import dev.ariadne.sim.file.PosixFiles;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file that the machine has for JVM programs too: a {@link DiskInode}, or a virtual or shared file. A directory can hold both kinds. The
 * machine's calls take paths, because faults and reports name them, so a directory finds its current path for each call.
 */
abstract class MachineInode extends Inode {
    final PosixFiles machine;

    MachineInode(PosixFiles machine, Volume volume, long number, int owner) {
        super(volume, number, owner);
        this.machine = machine;
    }

    static @Nullable Inode at(PosixFiles machine, String path) throws IOException {
        PosixFiles.Status external = machine.peekExternal(path);
        if (external != null) {
            return new External(machine, path, external);
        }
        DiskNode node = machine.peekOnDisk(path);
        return node == null ? null : new DiskInode(machine, node);
    }

    private static String existingPath(Inode file) throws IOException {
        return Optional.ofNullable(file.path()).orElseThrow(Errno.ENOENT::failure);
    }

    @Override
    public Description open(int flags) throws IOException {
        PosixFile file = machine.open(existingPath(this), options(flags & ~OpenFlags.O_CREAT), 0);
        return isDirectory() ? new Directory(this, flags, file) : opened(file, flags);
    }

    /** The file at a path may have been replaced since the lookup, so the inode is taken from the open file. */
    private Description opened(PosixFile file, int flags) {
        DiskNode node = file.node();
        return new MachineFile(node == null ? this : new DiskInode(machine, node), flags, file);
    }

    private static List<Opening> options(int flags) {
        List<Opening> all = new ArrayList<>();
        if (OpenFlags.reads(flags)) {
            all.add(Opening.READ);
        }
        if (OpenFlags.writes(flags)) {
            all.add(Opening.WRITE);
        }
        if ((flags & OpenFlags.O_CREAT) != 0) {
            all.add(Opening.CREATE);
            all.addAll((flags & OpenFlags.O_EXCL) != 0 ? List.of(Opening.NEW) : List.of());
        }
        if ((flags & OpenFlags.O_TRUNC) != 0) {
            all.add(Opening.TRUNCATE);
        }
        return all;
    }

    @Override
    public @Nullable Inode lookUp(String name) throws IOException {
        return path() == null ? null : at(machine, pathOf(name));
    }

    @Override
    void examineMissing(String relativePath) {
        String path = path();
        if (path != null) {
            machine.examine((path.equals("/") ? path : path + "/") + relativePath);
        }
    }

    @Override
    boolean revealAncestors(List<String> names) {
        String path = path();
        for (int i = 0; path != null && i < names.size() && !names.get(i).equals(".."); i++) {
            String below = (path.equals("/") ? path : path + "/") + names.get(i);
            if (machine.isShared(below)) {
                machine.install(path);
                return true;
            }
            path = below;
        }
        return false;
    }

    @Override
    public List<String> list() throws IOException {
        return machine.list(existingPath(this));
    }

    @Override
    public Description create(String name, int flags, int permissions) throws IOException {
        return opened(machine.open(pathOf(name), options(flags), permissions), flags);
    }

    @Override
    public void make(String name, int mode) throws IOException {
        int type = mode & Stat.S_IFMT;
        if (type == Stat.S_IFDIR) {
            machine.createDirectory(pathOf(name), mode & Stat.PERMISSIONS);
        } else {
            // The disk stores a special file as an empty file whose permissions include the type.
            int stored = type == Stat.S_IFREG ? mode & Stat.PERMISSIONS : mode;
            machine.open(pathOf(name), List.of(Opening.WRITE, Opening.NEW), stored)
                    .close();
        }
    }

    @Override
    public void makeSymbolicLink(String name, String target) throws IOException {
        machine.symlink(pathOf(name), target);
    }

    @Override
    public void link(String name, Inode file) throws IOException {
        machine.link(pathOf(name), existingPath(file));
    }

    @Override
    public void remove(String name) throws IOException {
        machine.delete(pathOf(name));
    }

    @Override
    public void rename(String name, Inode directory, String newName) throws IOException {
        machine.rename(pathOf(name), directory.pathOf(newName));
    }

    /** A file of {@code /etc}, {@code /dev}, {@code /proc} or {@code /sys}, or a real file that the test has shared. It never moves. */
    private static final class External extends MachineInode {
        /** Programs identify these devices by their major and minor numbers. */
        private static final Map<String, Long> DEVICES =
                Map.of("/dev/null", 0x103L, "/dev/zero", 0x105L, "/dev/random", 0x108L, "/dev/urandom", 0x109L);

        private final String path;
        private final PosixFiles.Status status;
        private final int mode;

        External(PosixFiles machine, String path, PosixFiles.Status status) {
            super(machine, volumeOf(status), status.inode(), User.ROOT);
            this.path = path;
            this.status = status;
            boolean isProgram = (status.mode() & Stat.S_IFMT) == Stat.S_IFREG
                    && machine.isShared(path)
                    && Files.isExecutable(Path.of(path));
            mode = status.mode() | (isProgram ? 0111 : 0);
        }

        /** The files that a program creates in one of these directories are on the disk. */
        private static Volume volumeOf(PosixFiles.Status status) {
            return status.device() == Volume.GENERATED.device ? Volume.GENERATED : Volume.DISK;
        }

        @Override
        public Key key() {
            return new Key(status.device(), status.inode());
        }

        @Override
        public int mode() {
            return mode;
        }

        @Override
        public long size() {
            return status.size();
        }

        @Override
        public long specialDevice() {
            return DEVICES.getOrDefault(path, 0L);
        }

        @Override
        public String path() {
            return path;
        }

        @Override
        public String target(int process) throws IOException {
            return machine.readLink(path);
        }
    }
}
