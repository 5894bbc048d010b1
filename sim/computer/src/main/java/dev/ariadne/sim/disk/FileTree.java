package dev.ariadne.sim.disk;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.PathWalk.Place;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.Variations;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Provides POSIX operations on all directories of a {@link SimDisk}. Failures are thrown as the exception types of
 * {@code java.nio.file}. Each method is one disk call. A path may be relative to the working directory.
 */
@Internal
public final class FileTree {
    /** The size that the disk reports. */
    public static final long BYTES = 1L << 40;

    /** The maximum size of a file, which is the same as on ext4. */
    public static final long FILE_BYTES_MAX = 1L << 44;

    private static final int NAMES_SHOWN = 5;
    private static final int READABLE = 0400;
    private static final int WRITABLE = 0200;
    private static final String BUSY = "Device or resource busy";
    private static final String INVALID = "Invalid argument";

    private final DiskCalls calls;
    private final DirectoryTree names;
    private final String workingDirectory;
    private boolean checksPermissions;

    /** The flags of {@link #open}. */
    public enum Opening {
        /** Creates the file if it does not exist. */
        CREATE,
        /** Fails if the path exists. */
        NEW,
        /** Empties the file. */
        TRUNCATE,
        /** Fails at a symbolic link. */
        NO_FOLLOW,
        /** Needs the permission to read. */
        READ,
        /** Needs the permission to write. */
        WRITE,
    }

    FileTree(DiskCalls calls, String workingDirectory) {
        this.calls = calls;
        this.workingDirectory = workingDirectory;
        names = calls.names;
    }

    /** Returns a view that acts as the owner of the files. The owner is an ordinary user, so each call checks permissions. */
    public FileTree asOwner() {
        FileTree tree = new FileTree(calls, workingDirectory);
        tree.checksPermissions = true;
        return tree;
    }

    public Variations variations() {
        return calls.world.variations();
    }

    /** Returns a random stream that belongs to this disk. */
    public Draws draws(String label) {
        return calls.world.draws(label, calls.diskId);
    }

    private void require(Node node, int permission, String path) throws AccessDeniedException {
        if (checksPermissions && (node.stamps().permissions() & permission) == 0) {
            throw new AccessDeniedException(path);
        }
    }

    // Files.

    /** Opens a file or a directory. Opening a directory lets the caller sync it. If the call creates a file, the file gets the given permissions. */
    public DiskFile open(String path, int permissions, Opening... how) throws IOException {
        List<Opening> asked = List.of(how);
        long start = calls.begin("open", path);
        long end = calls.clock.end(DiskCall.META, start, 0);
        boolean isNew = asked.contains(Opening.NEW);
        if (isNew || asked.contains(Opening.CREATE) || asked.contains(Opening.WRITE)) {
            calls.clock.openedForWriting();
        }
        Place place = find(path, !isNew && !asked.contains(Opening.NO_FOLLOW));
        Node node = place.node();
        if (node == null && (isNew || asked.contains(Opening.CREATE))) {
            require(place.folder(), WRITABLE, path);
            SimFile file = new SimFile(calls.newNodeId(path, start));
            calls.reuseNumber(file, path);
            calls.created(file, end, permissions);
            add(start, end, place, file, true);
            return new DiskFile(calls, file, path, FILE_BYTES_MAX);
        } else if (node == null) {
            throw new NoSuchFileException(path);
        } else if (isNew) {
            throw new FileAlreadyExistsException(path);
        } else if (node instanceof SymbolicLink) {
            throw new IOException("Too many levels of symbolic links (NOFOLLOW_LINKS specified)");
        }
        if (asked.contains(Opening.READ)) {
            require(node, READABLE, path);
        }
        if (asked.contains(Opening.WRITE) && node instanceof SimFile) {
            require(node, WRITABLE, path);
        }
        if (asked.contains(Opening.TRUNCATE) && node instanceof SimFile file && file.size() > 0) {
            file.collect(0, Long.MAX_VALUE, start);
            file.truncate(start, end, 0);
            calls.watches.modified(file);
            calls.changed(file, end);
        } else if (asked.contains(Opening.TRUNCATE) && node instanceof SimFile file) {
            calls.truncatedEmpty(file, start, end);
        }
        return new DiskFile(calls, node, path, FILE_BYTES_MAX);
    }

    /** Creates a hard link. */
    public void link(String path, String existing) throws IOException {
        long start = calls.begin("link", path);
        long end = calls.clock.end(DiskCall.META, start, 0);
        try {
            Node node = existing(find(existing, false), existing);
            Place place = free(path);
            if (node instanceof Folder) {
                throw new FileSystemException(path, existing, "Operation not permitted");
            }
            add(start, end, place, node, false);
        } catch (FileSystemException e) {
            throw ofBoth(path, existing, e);
        }
    }

    /** Creates a symbolic link. */
    public void symlink(String path, String target) throws IOException {
        long start = calls.begin("symlink", path);
        long end = calls.clock.end(DiskCall.META, start, 0);
        Place place = free(path);
        SymbolicLink link = new SymbolicLink(calls.newNodeId(path, start), target);
        calls.created(link, end, 0777);
        add(start, end, place, link, true);
    }

    /** Returns the target of a symbolic link. */
    public String readLink(String path) throws IOException {
        calls.metaCall("readlink", path);
        if (existing(find(path, false), path) instanceof SymbolicLink link) {
            return link.target;
        }
        throw new NotLinkException(path);
    }

    // Directories.

    public void createDirectory(String path, int permissions) throws IOException {
        long start = calls.begin("mkdir", path);
        long end = calls.clock.end(DiskCall.META, start, 0);
        Place place = free(path);
        Folder folder = new Folder(calls.newNodeId(path, start));
        calls.created(folder, end, permissions);
        add(start, end, place, folder, true);
    }

    /** The names in a directory, in ascending order. */
    public List<String> list(String path) throws IOException {
        calls.metaCall("list", path);
        try {
            if (existing(find(path, true), path) instanceof Folder folder) {
                require(folder, READABLE, path);
                return new ArrayList<>(folder.visible.keySet());
            }
        } catch (FileSystemException e) {
            if (!PathWalk.NO_DIRECTORY.equals(e.getReason())) {
                throw e;
            }
        }
        throw new NotDirectoryException(path);
    }

    /** Returns sorted names in the order in which a program receives them. Ext4 orders them by a hash with a different key on each disk. */
    public List<String> inListingOrder(String path, List<String> sorted) {
        if (sorted.size() < 2 || !variations().use(Variation.LISTING_ORDER)) {
            return sorted;
        }
        // A reseed changes the world's streams, but the order of a directory must stay the same.
        long key = Draws.of(calls.world.seed(), "disk.listing", calls.diskId).nextLong();
        List<String> listed = new ArrayList<>(sorted);
        listed.sort(Comparator.comparingLong(name -> Mixer.mix(key ^ Mixer.hash(name))));
        if (!listed.equals(sorted)) {
            String shown = String.join(", ", Iterables.limit(listed, NAMES_SHOWN))
                    + (listed.size() > NAMES_SHOWN ? " and so on" : "");
            variations().recordExample(Variation.LISTING_ORDER, path + " was listed as " + shown);
        }
        return listed;
    }

    /** Returns a function that lists a directory in no simulated time, even after the directory has been renamed. */
    public Supplier<List<String>> followNames(String path) {
        return peekNode(path, true) instanceof Folder folder ? () -> List.copyOf(folder.visible.keySet()) : List::of;
    }

    // Files, directories and links.

    /** Removes a directory entry. A directory must be empty. An open file stays usable until it is closed. */
    public void delete(String path) throws IOException {
        long start = calls.begin("delete", path);
        long end = calls.clock.end(DiskCall.META, start, 0);
        Place place = find(path, false);
        Node node = existing(place, path);
        if (node == names.root || endsWith(path, ".")) {
            throw new FileSystemException(path, null, node == names.root ? BUSY : INVALID);
        }
        require(place.folder(), WRITABLE, path);
        if (node instanceof Folder folder && !folder.visible.isEmpty()) {
            throw new DirectoryNotEmptyException(path);
        }
        calls.unlink(start, end, place.folder(), place.name(), node);
        calls.touch(place.folder(), end);
        calls.watches.report(node, DirectoryListener::removed);
        calls.watches.report(place.folder(), listener -> listener.deleted(place.name()));
    }

    /** Renames an entry atomically, possibly into another directory, and replaces an existing target. */
    public void rename(String from, String to) throws IOException {
        long start = calls.begin("rename", from);
        long end = calls.clock.end(DiskCall.META, start, 0);
        try {
            rename(start, end, find(from, false), from, find(to, false), to);
        } catch (FileSystemException e) {
            throw ofBoth(from, to, e);
        }
    }

    private void rename(long start, long end, Place source, String from, Place target, String to)
            throws FileSystemException {
        if (!isName(from) || !isName(to)) {
            throw new FileSystemException(from, to, BUSY);
        }
        Node node = existing(source, from);
        Node replaced = target.node();
        if (replaced == node) {
            return; // POSIX keeps both names if they refer to the same file
        }
        require(source.folder(), WRITABLE, from);
        require(target.folder(), WRITABLE, to);
        if (node instanceof Folder && (target.path() + "/").startsWith(source.path() + "/")) {
            throw new FileSystemException(from, to, INVALID);
        }
        if (replaced != null && replaced instanceof Folder != node instanceof Folder) {
            throw new FileSystemException(
                    from, to, replaced instanceof Folder ? "Is a directory" : PathWalk.NO_DIRECTORY);
        }
        if (replaced instanceof Folder folder && !folder.visible.isEmpty()) {
            throw new FileSystemException(from, to, "Directory not empty");
        }
        calls.rename(start, end, source.folder(), source.name(), target.folder(), target.name(), node);
        calls.touch(source.folder(), end);
        calls.touch(target.folder(), end);
        calls.watches.report(source.folder(), listener -> listener.deleted(source.name()));
        calls.watches.report(target.folder(), listener -> listener.created(target.name()));
        if (replaced != null) {
            calls.watches.report(replaced, DirectoryListener::removed);
        }
    }

    /** Returns whether a path ends with a removable name, rather than the root, "." or "..". */
    private static boolean isName(String path) {
        return !path.equals("/") && !endsWith(path, ".") && !endsWith(path, "..");
    }

    private static boolean endsWith(String path, String name) {
        return path.equals(name) || path.endsWith("/" + name);
    }

    /** Returns the exception for a call with two paths, either of which may be the cause. */
    private static FileSystemException ofBoth(String path, String other, FileSystemException e) {
        if (e instanceof AccessDeniedException) {
            return new AccessDeniedException(path, other, null);
        }
        if (e instanceof NoSuchFileException) {
            return new NoSuchFileException(path, other, null);
        }
        return e instanceof FileAlreadyExistsException
                ? new FileAlreadyExistsException(path, other, null)
                : new FileSystemException(path, other, e.getReason());
    }

    /** Returns the attributes of a file. If {@code follows} is set, a symbolic link is resolved first. */
    public Attributes attributes(String path, boolean follows) throws IOException {
        calls.metaCall("stat", path);
        return names.attributes(existing(find(path, follows), path));
    }

    public void setStamps(String path, boolean follows, Stamps stamps) throws IOException {
        long end = calls.metaCall("set", path);
        Node node = existing(find(path, follows), path);
        node.stamp(calls.world.now(), end, stamps);
        calls.attributesChanged(node, end);
        calls.watches.modified(node);
    }

    /** Returns the extended attributes, in order of their names. The caller must not change the values. */
    public Map<String, byte[]> userAttributes(String path, boolean follows) throws IOException {
        calls.metaCall("getxattr", path);
        return existing(find(path, follows), path).userAttributes;
    }

    /** Sets an extended attribute, or removes it if the value is null. */
    public void setUserAttribute(String path, boolean follows, String name, byte @Nullable [] value)
            throws IOException {
        calls.metaCall("setxattr", path);
        Node node = existing(find(path, follows), path);
        require(node, WRITABLE, path);
        TreeMap<String, byte[]> next = new TreeMap<>(node.userAttributes);
        if (value != null) {
            next.put(name, value.clone());
        } else if (next.remove(name) == null) {
            throw new FileSystemException(
                    path, null, "Unable to delete extended attribute '" + name + "': No data available");
        }
        node.userAttributes = ImmutableSortedMap.copyOf(next);
        calls.watches.modified(node);
    }

    /** Reports changes in a directory to the listener until the process ends. This call takes no simulated time. */
    public void watch(String path, DirectoryListener listener) throws IOException {
        if (!(existing(find(path, true), path) instanceof Folder folder)) {
            throw new NotDirectoryException(path);
        }
        require(folder, READABLE, path);
        calls.watches.add(folder, listener);
    }

    public void unwatch(DirectoryListener listener) {
        calls.watches.remove(listener);
    }

    /**
     * Returns the kind of entry at a path, or null if there is none. This call takes no simulated time, and does not
     * follow a symbolic link at the end of the path.
     */
    public @Nullable Kind peek(String path) {
        Node node = peekNode(path);
        return node == null
                ? null
                : node instanceof Folder ? Kind.DIRECTORY : node instanceof SimFile ? Kind.FILE : Kind.SYMBOLIC_LINK;
    }

    /** Returns the names in a directory, or an empty list if the path is not a directory. This call takes no simulated time. */
    public List<String> peekNames(String path) {
        return peekNode(path) instanceof Folder folder ? List.copyOf(folder.visible.keySet()) : List.of();
    }

    /**
     * Follows a directory through renames, as an open file descriptor does. This call takes no simulated time.
     *
     * @return a function that returns the directory's new path, or nothing if the directory has not moved or no longer exists
     */
    public Supplier<Optional<String>> follow(String path) {
        Node directory = peekNode(path, true);
        return () -> directory != null && peekNode(path, true) != directory && peekNode("/") instanceof Folder root
                ? pathOf(directory, root, "")
                : Optional.empty();
    }

    /** Returns a path of a node below a folder that has the given path. */
    static Optional<String> pathOf(Node wanted, Folder folder, String path) {
        if (folder == wanted) {
            return Optional.of(path);
        }
        for (Map.Entry<String, Node> entry : folder.visible.entrySet()) {
            if (entry.getValue() == wanted) {
                return Optional.of(path + "/" + entry.getKey());
            } else if (entry.getValue() instanceof Folder child) {
                Optional<String> found = pathOf(wanted, child, path + "/" + entry.getKey());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the node at an absolute path without symbolic links, or null. This call takes no simulated time. */
    public @Nullable DiskNode node(String path) {
        Node node = DiskNode.find(names, path);
        return node == null ? null : new DiskNode(calls, node, path);
    }

    /** Syncs every file and directory that has unsynced changes, as {@code sync} does. Each of them takes one disk call. */
    public void syncAll() throws IOException {
        for (Node node : names.nodes().values()) {
            if (node instanceof SimFile file) {
                calls.collect(file, 0, Long.MAX_VALUE);
                if (file.isUnsettled()) {
                    calls.sync(file, pathOf(file, names.root, "").orElse(""), false);
                }
            } else if (node instanceof Folder folder && !folder.visible.equals(folder.certain)) {
                String path = pathOf(folder, names.root, "").orElse("") + "/";
                calls.sync(folder, path, path);
            }
        }
    }

    private @Nullable Node peekNode(String path) {
        return peekNode(path, false);
    }

    private @Nullable Node peekNode(String path, boolean follows) {
        try {
            return find(path, follows).node();
        } catch (FileSystemException e) {
            return null;
        }
    }

    /** Returns the absolute path with all links resolved. */
    public String realPath(String path) throws IOException {
        calls.metaCall("realpath", path);
        Place place = find(path, true);
        existing(place, path);
        return place.path();
    }

    /** Returns the free space in bytes. */
    public long room() {
        long start = calls.begin("statfs", "");
        calls.clock.end(DiskCall.META, start, 0);
        return Math.min(calls.clock.room(start, calls::used), Math.max(0, BYTES - calls.used()));
    }

    private Place find(String path, boolean follows) throws FileSystemException {
        return PathWalk.find(names, workingDirectory, path, follows, checksPermissions);
    }

    private static Node existing(Place place, String path) throws NoSuchFileException {
        Node node = place.node();
        if (node == null) {
            throw new NoSuchFileException(path);
        }
        return node;
    }

    /** Resolves a path that must not exist yet. */
    private Place free(String path) throws FileSystemException {
        Place place = find(path, false);
        if (place.node() != null) {
            throw new FileAlreadyExistsException(path);
        }
        require(place.folder(), WRITABLE, path);
        return place;
    }

    private void add(long start, long end, Place place, Node node, boolean isNew) {
        calls.link(start, end, place.folder(), place.name(), node, isNew);
        calls.touch(place.folder(), end);
        calls.watches.report(place.folder(), listener -> listener.created(place.name()));
    }
}
