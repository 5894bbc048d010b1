package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.Stat;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Attaches file systems and single files to paths, and resolves paths across them. The root can be any directory. */
public final class MountTable {
    private static final int LINKS_MAX = 40;

    /** @param isDefault whether a file of the underlying directory takes precedence */
    private record Mount(Inode root, boolean isDefault) {}

    public final Inode root;

    /** The mounts by their last name, and then by the path of their directory. Most names need no path, which can be costly to find. */
    private final Map<String, Map<String, Mount>> mounts = new TreeMap<>();

    public MountTable(Inode root) {
        this.root = root;
    }

    /** Attaches an inode at its own path, where it hides any other file. */
    public void mount(Inode inode) {
        add(new Mount(inode, false));
    }

    /** Attaches an inode at its own path, for as long as no other file has that path. */
    void mountDefault(Inode inode) {
        add(new Mount(inode, true));
    }

    private void add(Mount mount) {
        String path = Objects.requireNonNull(mount.root.path());
        mounts.computeIfAbsent(path.substring(path.lastIndexOf('/') + 1), name -> new TreeMap<>())
                .put(parentOf(path), mount);
    }

    static String parentOf(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    static boolean isWithin(String path, String directory) {
        return path.startsWith(directory)
                && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
    }

    /** Returns the root, followed by the roots of all mounts. */
    public Stream<Inode> roots() {
        return Stream.concat(
                Stream.of(root),
                mounts.values().stream().flatMap(all -> all.values().stream()).map(Mount::root));
    }

    private @Nullable Mount mountAt(Inode directory, String name) {
        Map<String, Mount> candidates = mounts.get(name);
        String path = candidates == null ? null : directory.path();
        return candidates == null || path == null ? null : candidates.get(path);
    }

    /** Returns an entry of a directory, which may be "." or "..", or null. */
    @Nullable
    public Inode entry(Inode directory, String name) throws IOException {
        if (name.equals(".")) {
            return directory;
        } else if (name.equals("..")) {
            String path = directory.path();
            return path == null ? null : resolve(0, root, parentOf(path), false).inode();
        }
        Mount mount = mountAt(directory, name);
        Inode own = mount == null || mount.isDefault ? directory.lookUp(name) : null;
        return own != null || mount == null ? own : mount.root;
    }

    /** Returns the names in a directory, including "." and ".." and the mount points. */
    public List<String> list(Inode directory) throws IOException {
        List<String> own = directory.list();
        Set<String> names = new TreeSet<>(own);
        mounts.keySet().stream()
                .filter(name -> mountAt(directory, name) != null)
                .forEach(names::add);
        boolean hasOrderOfDisk = directory instanceof DiskInode && names.size() == own.size();
        return Stream.concat(Stream.of(".", ".."), hasOrderOfDisk ? own.stream() : names.stream())
                .toList();
    }

    /**
     * Resolves a path one name at a time. Only a failure takes simulated time.
     *
     * @param process the ID of the caller
     * @param start the directory at which a relative path starts
     * @param follows whether to follow a symbolic link at the end of the path
     */
    public Location resolve(int process, Inode start, String path, boolean follows) throws IOException {
        Errno.ENOENT.unless(!path.isEmpty());
        Deque<String> left = new ArrayDeque<>();
        push(left, path);
        Inode directory = path.startsWith("/") ? root : start;
        boolean needsDirectory = path.endsWith("/");
        for (int links = 0; ; ) {
            Errno.ENOTDIR.unless(directory.isDirectory());
            directory.checkAccess(Stat.X_OK);
            String name = left.isEmpty() ? "." : left.remove();
            Inode inode = step(directory, name, left);
            boolean isLast = left.isEmpty();
            if (inode != null && inode.type() == Stat.S_IFLNK && (follows || !isLast)) {
                Errno.ELOOP.unless(++links <= LINKS_MAX);
                Inode referent = inode.referent();
                if (referent == null) {
                    String target = inode.target(process);
                    needsDirectory |= isLast && target.endsWith("/");
                    directory = target.startsWith("/") ? root : directory;
                    push(left, target);
                    continue;
                }
                inode = referent;
            }
            if (isLast) {
                Mount mount = mountAt(directory, name);
                return new Location(directory, name, inode, needsDirectory, mount != null && !mount.isDefault);
            } else if (inode == null) {
                directory.examineMissing(name + "/" + String.join("/", left));
                throw Errno.ENOENT.failure();
            }
            directory = inode;
        }
    }

    private @Nullable Inode step(Inode directory, String name, Deque<String> left) throws IOException {
        Errno.ENAMETOOLONG.unless(name.length() <= Names.NAME_BYTES_MAX);
        Inode inode = entry(directory, name);
        if (inode == null
                && !left.isEmpty()
                && directory.revealAncestors(
                        Stream.concat(Stream.of(name), left.stream()).toList())) {
            return entry(directory, name);
        }
        return inode;
    }

    private static void push(Deque<String> left, String path) {
        String[] names = path.split("/", -1);
        for (int i = names.length - 1; i >= 0; i--) {
            if (!names[i].isEmpty()) {
                left.addFirst(names[i]);
            }
        }
    }
}
