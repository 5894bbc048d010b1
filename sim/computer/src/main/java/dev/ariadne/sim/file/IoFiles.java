package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.file.OpenMode.Sync;
import dev.ariadne.sim.file.SimFiles.IoRun;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements the native calls of {@code java.io}: the constructors of its streams, and the methods of {@code
 * java.io.FileSystem}, on which {@code File} is built. As in the JDK, those methods report failure as false, zero or
 * null. For {@linkplain SimFiles#isOutside real paths}, callers must use the real file system instead, unless the call
 * would modify the path.
 */
public final class IoFiles {
    /** Bits of {@link #getBooleanAttributes}. */
    public static final int EXISTS = 1;

    public static final int REGULAR = 2;
    public static final int DIRECTORY = 4;
    public static final int HIDDEN = 8;

    /** Bits of {@link #checkAccess} and {@link #setPermission}. */
    public static final int EXECUTE = 1;

    private final SimFiles files;

    public IoFiles(SimFiles files) {
        this.files = files;
    }

    // Streams.

    /** Opens a file for {@code new FileInputStream}. */
    public OpenFile input(String path) throws FileNotFoundException {
        return open(path, OpenMode.READ);
    }

    /** Opens a file for {@code new FileOutputStream}. */
    public OpenFile output(String path, boolean appends) throws FileNotFoundException {
        List<Opening> opening = appends ? List.of(Opening.CREATE) : List.of(Opening.CREATE, Opening.TRUNCATE);
        return open(path, new OpenMode(false, true, appends, Sync.NONE, false, opening));
    }

    /** Opens a file for {@code new RandomAccessFile}, in one of that class's modes. */
    public OpenFile random(String path, String mode) throws FileNotFoundException {
        return switch (mode) {
            case "r" -> open(path, OpenMode.READ);
            case "rw" -> openForUpdate(path, Sync.NONE);
            case "rwd" -> openForUpdate(path, Sync.DATA);
            case "rws" -> openForUpdate(path, Sync.ALL);
            default ->
                throw new IllegalArgumentException(
                        "Illegal mode \"" + mode + "\" must be one of \"r\", \"rw\", \"rws\", or \"rwd\"");
        };
    }

    private OpenFile openForUpdate(String path, Sync sync) throws FileNotFoundException {
        return open(path, new OpenMode(true, true, false, sync, false, List.of(Opening.CREATE)));
    }

    private OpenFile open(String path, OpenMode mode) throws FileNotFoundException {
        try {
            OpenFile open = files.open(path, mode, 0644);
            if (open.file.isDirectory()) {
                throw new FileNotFoundException(path + " (Is a directory)");
            }
            return open;
        } catch (FileNotFoundException e) {
            throw e;
        } catch (IOException e) {
            FileNotFoundException missing = new FileNotFoundException(path + " (" + reason(e) + ")");
            missing.initCause(e);
            throw missing;
        }
    }

    /** Returns the message that {@code java.io} gives for a failure. */
    public static @Nullable String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        if (e instanceof java.nio.file.AccessDeniedException) {
            return "Permission denied";
        }
        return e instanceof FileSystemException failed ? failed.getReason() : e.getMessage();
    }

    // File.

    public int getBooleanAttributes(String path) {
        int hidden = path.startsWith(".", path.lastIndexOf('/') + 1) ? HIDDEN : 0;
        SimAttributes found = find(path);
        return found == null
                ? 0
                : EXISTS | hidden | (found.isRegularFile() ? REGULAR : 0) | (found.isDirectory() ? DIRECTORY : 0);
    }

    public boolean checkAccess(String path, int access) {
        SimAttributes found = find(path);
        return found != null && found.allows(access);
    }

    public long getLastModifiedTime(String path) {
        Attributes attributes = attributes(path);
        return attributes == null ? 0 : attributes.stamps().modifiedMillis();
    }

    public long getLength(String path) {
        Attributes attributes = attributes(path);
        return attributes == null ? 0 : attributes.size();
    }

    private @Nullable Attributes attributes(String path) {
        SimAttributes found = find(path);
        return found == null ? null : found.disk();
    }

    private @Nullable SimAttributes find(String path) {
        try {
            return files.attributes(known(path), true);
        } catch (IOException e) {
            return null;
        }
    }

    public boolean createFileExclusively(String path) throws IOException {
        try {
            files.open(path, OpenMode.NEW, 0644).close();
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (FileSystemException e) {
            throw new IOException(reason(e), e);
        }
    }

    public boolean delete(String path) {
        return works(path, () -> files.delete(known(path)));
    }

    public boolean createDirectory(String path) {
        return files.overlay.external(path) == null && works(path, () -> files.createDirectory(known(path), 0755));
    }

    public boolean rename(String from, String to) {
        return works(from, () -> {
            files.overlay.checkInside(to);
            files.rename(known(from), known(to));
        });
    }

    /** Returns the names in a directory. */
    public String @Nullable [] list(String path) {
        try {
            return files.list(known(path)).toArray(String[]::new);
        } catch (IOException e) {
            return null;
        }
    }

    public boolean setLastModifiedTime(String path, long millis) {
        return setStamps(
                path,
                stamps -> new Stamps(stamps.createdMillis(), millis, stamps.accessedMillis(), stamps.permissions()));
    }

    /** Grants or revokes permissions. The access bits are 4 to read, 2 to write and 1 to execute. */
    public boolean setPermission(String path, int access, boolean enable, boolean ownerOnly) {
        return setPermissions(path, ownerOnly ? access << 6 : access << 6 | access << 3 | access, enable);
    }

    private boolean setPermissions(String path, int bits, boolean enable) {
        return setStamps(
                path,
                stamps -> new Stamps(
                        stamps.createdMillis(),
                        stamps.modifiedMillis(),
                        stamps.accessedMillis(),
                        enable ? stamps.permissions() | bits : stamps.permissions() & ~bits));
    }

    private boolean setStamps(String path, java.util.function.UnaryOperator<Stamps> change) {
        return works(path, () -> {
            Stamps stamps = files.tree().attributes(known(path), true).stamps();
            files.tree().setStamps(known(path), true, change.apply(stamps));
        });
    }

    private boolean works(String path, IoRun call) {
        try {
            files.overlay.checkInside(path);
            files.run(call);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the total (0), free (1) or usable (2) space. */
    public long getSpace(String path, int which) {
        try {
            return attributes(path) == null ? 0 : which == 0 ? FileTree.BYTES : files.call(files.tree()::room);
        } catch (IOException e) {
            return 0;
        }
    }

    /** Resolves the symbolic links in the leading part of the path that exists. */
    public String canonicalize(String path) throws IOException {
        if (files.overlay.external(path) != null) {
            return files.overlay.externalPath(path);
        }
        return files.call(() -> canonical(files.absolute("").resolve(path)));
    }

    private String canonical(Path path) throws IOException {
        Path parent = path.getParent();
        try {
            return files.tree().realPath(path.toString());
        } catch (FileSystemException e) {
            return parent == null
                    ? path.toString()
                    : MachinePaths.of(canonical(parent))
                            .resolve(path.getFileName())
                            .normalize()
                            .toString();
        }
    }

    /** Since JDK 25, the empty path is the working directory. */
    private static String known(String path) {
        return path.isEmpty() && Runtime.version().feature() >= 25 ? "." : path;
    }
}
