package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.function.UnaryOperator;

/** The files of one process, for a native program. All paths are absolute, and each call blocks the simulated thread until the disk is done. */
public final class PosixFiles {
    private final SimFiles files;

    /**
     * The result of {@code stat}.
     *
     * @param device identifies the file system
     * @param mode the type and the permissions
     */
    public record Status(long device, long inode, int mode, int links, int owner, long size, long modifiedMillis) {
        static Status of(SimAttributes file) {
            return new Status(
                    file.volume().number,
                    file.disk().id(),
                    file.mode(),
                    file.disk().links(),
                    file.owner().id(),
                    file.size(),
                    file.disk().stamps().modifiedMillis());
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

    public Status status(String path, boolean follows) throws IOException {
        return Status.of(files.attributes(path, follows));
    }

    /** Returns the names in a directory, in ascending order. */
    public List<String> list(String path) throws IOException {
        return files.list(path);
    }

    /** Returns whether a path is a directory. This takes no simulated time. */
    public boolean peekIsDirectory(String path) {
        return files.peekIsDirectory(path);
    }

    public String readLink(String path) throws IOException {
        ExternalFile external = files.external(path, false);
        return external != null
                ? external.readLink()
                : files.call(() -> files.tree().readLink(path));
    }

    /** Returns the free space of the disk in bytes. */
    public long freeBytes() throws IOException {
        return files.call(() -> files.tree().room());
    }

    public void createDirectory(String path, int permissions) throws IOException {
        if (files.external(path, false) != null) {
            throw new FileAlreadyExistsException(path);
        }
        change(path, () -> files.createDirectory(path, permissions));
    }

    /** Creates a directory and its parents durably, as if they had been installed. This takes no simulated time. */
    public void install(String directory) {
        files.install(directory);
    }

    public void delete(String path) throws IOException {
        change(path, () -> files.delete(path));
    }

    public void rename(String from, String to) throws IOException {
        files.checkInside(from);
        change(to, () -> files.rename(from, to));
    }

    public void link(String path, String existing) throws IOException {
        change(path, () -> files.tree().link(path, existing));
    }

    public void symlink(String path, String target) throws IOException {
        change(path, () -> files.tree().symlink(path, target));
    }

    public void setPermissions(String path, int permissions) throws IOException {
        stamp(path, old -> new Stamps(old.createdMillis(), old.modifiedMillis(), old.accessedMillis(), permissions));
    }

    public void setModified(String path, long millis) throws IOException {
        stamp(path, old -> new Stamps(old.createdMillis(), millis, old.accessedMillis(), old.permissions()));
    }

    private void stamp(String path, UnaryOperator<Stamps> update) throws IOException {
        FileTree tree = files.tree();
        change(
                path,
                () -> tree.setStamps(
                        path, true, update.apply(tree.attributes(path, true).stamps())));
    }

    private void change(String path, SimFiles.IoRun call) throws IOException {
        files.checkInside(path);
        files.run(call);
    }
}
