package dev.ariadne.sim.disk;

import com.google.common.collect.ImmutableSortedMap;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.Attributes.Stamps;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A reference to a file, directory or link that stays valid if the node is renamed or deleted. Only a change takes simulated time. */
@Internal
public final class DiskNode {
    private final DiskCalls calls;
    private final Node node;
    private String lastPath;

    DiskNode(DiskCalls calls, Node node, String path) {
        this.calls = calls;
        this.node = node;
        lastPath = path;
    }

    static @Nullable Node find(DirectoryTree names, String path) {
        Node node = names.root;
        for (int start = 0, end; start < path.length(); start = end + 1) {
            int slash = path.indexOf('/', start);
            end = slash < 0 ? path.length() : slash;
            if (end > start) {
                node = node instanceof Folder folder ? folder.visible.get(path.substring(start, end)) : null;
            }
        }
        return node;
    }

    public long id() {
        return node.id;
    }

    public Kind kind() {
        return node instanceof Folder ? Kind.DIRECTORY : node instanceof SimFile ? Kind.FILE : Kind.SYMBOLIC_LINK;
    }

    public long size() {
        return node instanceof SimFile file ? file.size() : node instanceof Folder ? Folder.BYTES : target().length();
    }

    /** Returns the number of names. This searches the whole disk if the node is a file. */
    public int links() {
        return node instanceof SimFile file ? calls.names.links(file) : path() == null ? 0 : 1;
    }

    public Stamps stamps() {
        return node.stamps();
    }

    /** Returns the extended attributes, without the prefix "user.". The caller must not change the values. */
    public Map<String, byte[]> userAttributes() {
        return node.userAttributes;
    }

    /** Replaces the extended attributes in one disk call. */
    public void setUserAttributes(Map<String, byte[]> attributes) {
        setStamps(stamps());
        node.userAttributes = ImmutableSortedMap.copyOf(attributes);
    }

    /** Returns the target of a symbolic link. */
    public String target() {
        return ((SymbolicLink) node).target;
    }

    /** Returns a current absolute path, or null if the node has no name. */
    public @Nullable String path() {
        if (find(calls.names, lastPath) == node) {
            return lastPath;
        }
        String found = FileTree.pathOf(node, calls.names.root, "").orElse(null);
        lastPath = found == null ? lastPath : found;
        return found;
    }

    /** Returns the path that the node had when it was last found. */
    public String lastPath() {
        return lastPath;
    }

    /** Opens the node, even if it has no name. */
    public DiskFile open() {
        return new DiskFile(calls, node, lastPath, FileTree.FILE_BYTES_MAX);
    }

    /** Sets the times and permissions in one disk call. The change time becomes the current time. */
    public void setStamps(Stamps stamps) {
        long end = calls.metaCall("set", lastPath);
        node.stamp(calls.world.now(), end, stamps);
        calls.markChanged(node, end);
        calls.attributesChanged(node, end);
        calls.watches.modified(node);
    }
}
