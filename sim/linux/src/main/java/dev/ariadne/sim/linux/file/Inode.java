package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file of any type, independent of its names. The default implementations are those of a read-only file system. Queries never block. A change
 * may block, and so may {@link #open}, {@link #list} and the two methods that examine a file.
 */
public abstract class Inode {
    static final long INSTALLED_NANOS = SimFiles.INSTALLED_MILLIS * 1_000_000;

    /** Identifies an inode within one boot. */
    public record Key(long device, long number) {}

    private final Volume volume;
    private final long number;
    private final int owner;

    Inode(Volume volume, long number, int owner) {
        this.volume = volume;
        this.number = number;
        this.owner = owner;
    }

    /** Returns the type and the permissions. */
    public abstract int mode();

    /** Returns an absolute path without symbolic links, or null if the file has no name. */
    public abstract @Nullable String path();

    /** Opens this file. The caller has checked the flags against the type and the permissions. */
    public abstract Description open(int flags) throws IOException;

    public final Volume volume() {
        return volume;
    }

    public final long number() {
        return number;
    }

    public Key key() {
        return new Key(volume().device, number());
    }

    public long size() throws IOException {
        return 0;
    }

    public Stat status() throws IOException {
        return status(1, Stat.Times.allAt(INSTALLED_NANOS));
    }

    public final Stat status(int links, Stat.Times times) throws IOException {
        return new Stat(key().device(), number(), mode(), links, owner, specialDevice(), size(), times);
    }

    public long specialDevice() {
        return 0;
    }

    /** Returns the target of this file's link in {@code /proc/self/fd}. */
    public String describe() {
        return Objects.requireNonNullElse(path(), "(deleted)");
    }

    public final int type() {
        return mode() & Stat.S_IFMT;
    }

    public final boolean isDirectory() {
        return type() == Stat.S_IFDIR;
    }

    /** Fails unless the user has the given access rights. */
    public final void checkAccess(int rights) throws IOException {
        Errno.EROFS.unless((rights & Stat.W_OK) == 0 || volume() != Volume.INSTALLED);
        Errno.EACCES.unless((mode() >> (owner == User.ID ? 6 : 0) & rights) == rights);
    }

    /** Takes the time that a successful lookup of this file costs. */
    public void examine() {}

    private IOException readOnly() {
        return (volume() == Volume.INSTALLED ? Errno.EROFS : isDirectory() ? Errno.EACCES : Errno.EPERM).failure();
    }

    public void setPermissions(int permissions) throws IOException {
        throw readOnly();
    }

    /** Sets the times that are not null. */
    public void setTimes(@Nullable Long accessedNanos, @Nullable Long modifiedNanos) throws IOException {
        throw readOnly();
    }

    /** Returns the extended attributes of the namespace "user", by their names without that prefix. */
    public Map<String, byte[]> userAttributes() throws IOException {
        throw Errno.EOPNOTSUPP.failure();
    }

    /** Sets an extended attribute, or removes it if the value is null. */
    public void setUserAttribute(String name, byte @Nullable [] value) throws IOException {
        throw Errno.EOPNOTSUPP.failure();
    }

    // Symbolic links.

    /** Returns the target of a link, as the process with the given ID sees it. */
    public String target(int process) throws IOException {
        throw Errno.EINVAL.failure();
    }

    /** Returns the file to which a link in {@code /proc} leads regardless of its text, or null for an ordinary link. */
    @Nullable
    Inode referent() {
        return null;
    }

    // Directories.

    @Nullable
    public Inode lookUp(String name) throws IOException {
        return null;
    }

    /** Takes the time that a failed lookup of a relative path costs. */
    void examineMissing(String relativePath) {}

    /** Creates the missing directories of a relative path if files exist below them. Returns whether it has created any. */
    boolean revealAncestors(List<String> names) {
        return false;
    }

    /** Returns the names other than "." and "..", in ascending order. */
    public List<String> list() throws IOException {
        return List.of();
    }

    /** Returns the absolute path of an entry of this directory. */
    final String pathOf(String name) throws IOException {
        String path = path();
        if (path == null) {
            throw Errno.ENOENT.failure();
        }
        return path.equals("/") ? path + name : path + "/" + name;
    }

    /** Creates and opens a regular file. */
    public Description create(String name, int flags, int permissions) throws IOException {
        throw readOnly();
    }

    /** Creates a directory, an empty regular file, a named pipe or a socket file. */
    public void make(String name, int mode) throws IOException {
        throw readOnly();
    }

    public void makeSymbolicLink(String name, String target) throws IOException {
        throw readOnly();
    }

    /** Adds a name for a file of the same volume. */
    public void link(String name, Inode file) throws IOException {
        throw readOnly();
    }

    public void remove(String name) throws IOException {
        throw readOnly();
    }

    /** Moves an entry into a directory of the same volume. */
    public void rename(String name, Inode directory, String newName) throws IOException {
        throw readOnly();
    }
}
