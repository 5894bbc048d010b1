package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.DiskNode;
import dev.ariadne.sim.disk.FileTree.Opening;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The files of one process, for a native program. All paths are absolute and have no symbolic links. Each call blocks the simulated thread until the disk is done. */
public final class PosixFiles {
    private final SimFiles files;

    /**
     * The attributes of a file that is not on the disk.
     *
     * @param device identifies the file system
     * @param mode the type and the permissions
     */
    public record Status(long device, long inode, int mode, long size) {
        static Status of(SimAttributes file) {
            return new Status(file.volume().number, file.disk().id(), file.mode(), file.size());
        }
    }

    PosixFiles(SimFiles files) {
        this.files = files;
    }

    /** Opens a file or a directory. The options must include {@link Opening#READ} or {@link Opening#WRITE}. */
    public PosixFile open(String path, List<Opening> options, int permissions) throws IOException {
        OpenMode mode = new OpenMode(
                options.contains(Opening.READ),
                options.contains(Opening.WRITE),
                false,
                OpenMode.Sync.NONE,
                false,
                options);
        return new PosixFile(files.open(path, mode, permissions));
    }

    /** Opens a node of the disk that has no name. */
    public PosixFile open(DiskNode node) {
        return new PosixFile(
                new OpenFile(new DiskContent(files, node.open(), node.lastPath()), node.lastPath(), OpenMode.READ));
    }

    /** Returns the status of a virtual or shared file, or null if there is none at the path. This takes no simulated time. */
    public @Nullable Status peekExternal(String path) throws IOException {
        ExternalFile external = files.overlay.external(path, false);
        try {
            return external == null ? null : Status.of(external.attributes());
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Returns the node of the disk at a path, or null. This takes no simulated time. */
    public @Nullable DiskNode peekOnDisk(String path) {
        return files.tree().node(path);
    }

    /** Returns whether a path is one of the real files that the test has shared with the machine. */
    public boolean isShared(String path) {
        return files.isOutside(path);
    }

    /** Takes the time of a {@code stat} call, and records that call for reports. The path need not exist. */
    public void examine(String path) {
        try {
            files.attributes(path, false);
        } catch (IOException | InvalidPathException e) {
            // The caller has already resolved the path, and reports the result.
        }
    }

    /** Returns the names in a directory. They are in ascending order unless the run varies it. */
    public List<String> list(String path) throws IOException {
        return files.list(path);
    }

    public String readLink(String path) throws IOException {
        ExternalFile external = files.overlay.external(path, false);
        return external != null
                ? external.readLink()
                : files.call(() -> files.tree().readLink(path));
    }

    /** Returns the free space of the disk in bytes. */
    public long freeBytes() throws IOException {
        return files.call(() -> files.tree().room());
    }

    public void createDirectory(String path, int permissions) throws IOException {
        if (files.overlay.external(path, false) != null) {
            throw new FileAlreadyExistsException(path);
        }
        change(path, () -> files.createDirectory(path, permissions));
    }

    /** Creates a directory and its parents durably, as if they had been installed. This takes no simulated time. */
    public void install(String directory) {
        files.overlay.install(directory);
    }

    public void delete(String path) throws IOException {
        change(path, () -> files.delete(path));
    }

    public void rename(String from, String to) throws IOException {
        files.overlay.checkInside(from);
        change(to, () -> files.rename(from, to));
    }

    public void link(String path, String existing) throws IOException {
        change(path, () -> files.tree().link(path, existing));
    }

    public void symlink(String path, String target) throws IOException {
        change(path, () -> files.tree().symlink(path, target));
    }

    public void changeStamps(DiskNode node, UnaryOperator<Stamps> update) throws IOException {
        files.run(() -> node.setStamps(update.apply(node.stamps())));
    }

    /** Sets an extended attribute, or removes it if the value is null. */
    public void setUserAttribute(DiskNode node, String name, byte @Nullable [] value) throws IOException {
        files.run(() -> {
            Map<String, byte[]> attributes = new TreeMap<>(node.userAttributes());
            attributes.compute(name, (key, old) -> value);
            node.setUserAttributes(attributes);
        });
    }

    /** Makes all files and directories durable. */
    public void syncAll() throws IOException {
        files.run(() -> files.tree().syncAll());
    }

    private void change(String path, SimFiles.IoRun call) throws IOException {
        files.overlay.checkInside(path);
        files.run(call);
    }
}
