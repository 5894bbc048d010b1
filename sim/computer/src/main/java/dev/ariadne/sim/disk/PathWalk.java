package dev.ariadne.sim.disk;

import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a path one name at a time, as POSIX specifies. Intermediate symbolic links are always followed, but a link
 * at the end of the path is followed only on request.
 */
final class PathWalk {
    /** The error message for a path that uses a regular file as a directory. */
    static final String NO_DIRECTORY = "Not a directory";

    /** The error for a cycle of symbolic links. */
    static final String LOOP = "Too many levels of symbolic links or unable to access attributes of symbolic link";

    private static final int LINKS_MAX = 40;
    private static final int NAME_BYTES_MAX = 255;

    private final DirectoryTree names;
    private final String path;
    private final boolean followsLast;

    /** The names that remain to be resolved, starting with the next name. */
    private final ArrayDeque<String> left = new ArrayDeque<>();

    /** The directories from the root to the current one. */
    private final List<Component> trail = new ArrayList<>();

    private int links;

    /** Whether to check the search permission of each directory on the path, and the length of each name. */
    private boolean isChecked;

    private record Component(String name, Folder folder) {}

    /**
     * A resolved path.
     *
     * @param folder the directory that contains, or would contain, the last name; the root if the path is the root
     * @param name the last name; empty for the root
     * @param node the node with that name, if any
     * @param path the absolute path without links
     */
    record Place(Folder folder, String name, @Nullable Node node, String path) {}

    private PathWalk(DirectoryTree names, String path, boolean followsLast) {
        this.names = names;
        this.path = path;
        this.followsLast = followsLast;
        trail.add(new Component("", names.root));
    }

    /**
     * Resolves a path against a working directory. Throws if an intermediate component is missing or is not a
     * directory.
     */
    static Place find(DirectoryTree names, String workingDirectory, String path, boolean followsLast, boolean isChecked)
            throws FileSystemException {
        PathWalk walk = new PathWalk(names, path, followsLast);
        walk.isChecked = isChecked;
        if (path.isEmpty()) {
            throw new NoSuchFileException(path);
        }
        walk.push(path);
        if (!path.startsWith("/")) {
            walk.push(workingDirectory);
        }
        return walk.go();
    }

    private Place go() throws FileSystemException {
        while (!left.isEmpty()) {
            String name = left.remove();
            Folder folder = last().folder();
            if (isChecked && (folder.stamps().permissions() & 0100) == 0) {
                throw new AccessDeniedException(path);
            }
            if (isChecked && name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
                throw new FileSystemException(path, null, "File name too long");
            }
            if (name.equals("..")) {
                if (trail.size() > 1) {
                    trail.remove(trail.size() - 1);
                }
                continue;
            }
            Node node = folder.visible.get(name);
            if (node instanceof SymbolicLink link && (followsLast || !left.isEmpty())) {
                follow(link);
            } else if (left.isEmpty()) {
                return new Place(folder, name, node, pathOf(name));
            } else if (node instanceof Folder next) {
                trail.add(new Component(name, next));
            } else if (node == null) {
                throw new NoSuchFileException(path);
            } else {
                throw new FileSystemException(path, null, NO_DIRECTORY);
            }
        }
        Component here = trail.remove(trail.size() - 1);
        Folder above = trail.isEmpty() ? names.root : last().folder();
        return new Place(above, here.name(), here.folder(), trail.isEmpty() ? "/" : pathOf(here.name()));
    }

    private void follow(SymbolicLink link) throws FileSystemException {
        if (++links > LINKS_MAX) {
            throw new FileSystemException(path, null, LOOP);
        }
        if (link.target.startsWith("/")) {
            trail.subList(1, trail.size()).clear();
        }
        push(link.target);
    }

    /** Prepends the names of a path to the remaining names. */
    private void push(String more) {
        for (int end = more.length(); end > 0; ) {
            int slash = more.lastIndexOf('/', end - 1);
            String name = more.substring(slash + 1, end);
            end = slash;
            if (!name.isEmpty() && !name.equals(".")) {
                left.addFirst(name);
            }
        }
    }

    private Component last() {
        return trail.get(trail.size() - 1);
    }

    private String pathOf(String name) {
        StringBuilder absolute = new StringBuilder();
        for (Component component : trail) {
            absolute.append(component.name()).append('/');
        }
        return absolute.append(name).toString();
    }
}
