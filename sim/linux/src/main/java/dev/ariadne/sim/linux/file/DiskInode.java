package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.DiskNode;
import dev.ariadne.sim.file.PosixFile;
import dev.ariadne.sim.file.PosixFiles;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file, link or directory on the simulated disk. */
public final class DiskInode extends MachineInode {
    private static final long MILLI = 1_000_000;

    /** The disk's IDs start at -1, whereas ext4 numbers its root 2. */
    private static final long FIRST_NUMBER = 3;

    public final DiskNode node;

    public DiskInode(PosixFiles machine, DiskNode node) {
        super(machine, Volume.DISK, node.id() + FIRST_NUMBER, User.ID);
        this.node = node;
    }

    @Override
    public int mode() {
        int stored = node.stamps().permissions();
        return switch (node.kind()) {
            case DIRECTORY -> Stat.S_IFDIR | stored;
            case SYMBOLIC_LINK -> Stat.S_IFLNK | stored;
            case FILE -> (stored & Stat.S_IFMT) == 0 ? Stat.S_IFREG | stored : stored;
        };
    }

    @Override
    public long size() {
        return type() == Stat.S_IFLNK ? Names.encode(node.target()).length : node.size();
    }

    @Override
    public Stat status() throws IOException {
        return status(node.links(), times(node.stamps()));
    }

    private static Stat.Times times(Stamps stamps) {
        return new Stat.Times(
                stamps.accessedMillis() * MILLI + stamps.accessedExtraNanos(),
                stamps.modifiedMillis() * MILLI + stamps.modifiedExtraNanos(),
                stamps.changedMillis() * MILLI);
    }

    @Override
    public @Nullable String path() {
        return node.path();
    }

    @Override
    public String describe() {
        String path = path();
        return path != null ? path : node.lastPath() + " (deleted)";
    }

    @Override
    public void examine() {
        machine.examine(node.lastPath());
    }

    @Override
    public String target(int process) throws IOException {
        Errno.EINVAL.unless(type() == Stat.S_IFLNK);
        return node.target();
    }

    /** Opens this file without a disk call. */
    public PosixFile handle() {
        return machine.open(node);
    }

    @Override
    public Description open(int flags) throws IOException {
        if (path() != null) {
            return super.open(flags);
        } else if (isDirectory()) {
            return new Directory(this, flags, null);
        }
        PosixFile file = handle();
        if ((flags & OpenFlags.O_TRUNC) != 0) {
            file.truncate(0);
        }
        return new MachineFile(this, flags, file);
    }

    @Override
    public void setPermissions(int permissions) throws IOException {
        machine.changeStamps(node, old -> stamps(old, times(old), (old.permissions() & Stat.S_IFMT) | permissions));
    }

    @Override
    public void setTimes(@Nullable Long accessedNanos, @Nullable Long modifiedNanos) throws IOException {
        machine.changeStamps(node, old -> {
            Stat.Times times = times(old);
            long accessed = Objects.requireNonNullElse(accessedNanos, times.accessed());
            long modified = Objects.requireNonNullElse(modifiedNanos, times.modified());
            return stamps(old, new Stat.Times(accessed, modified, times.changed()), old.permissions());
        });
    }

    @Override
    public Map<String, byte[]> userAttributes() {
        return node.userAttributes();
    }

    @Override
    public void setUserAttribute(String name, byte @Nullable [] value) throws IOException {
        Errno.EPERM.unless(type() == Stat.S_IFREG || isDirectory());
        checkAccess(Stat.W_OK);
        machine.setUserAttribute(node, name, value);
    }

    private static Stamps stamps(Stamps old, Stat.Times times, int permissions) {
        return new Stamps(
                old.createdMillis(),
                Math.floorDiv(times.modified(), MILLI),
                Math.floorDiv(times.accessed(), MILLI),
                permissions,
                old.changedMillis(),
                (int) Math.floorMod(times.modified(), MILLI),
                (int) Math.floorMod(times.accessed(), MILLI));
    }
}
