package dev.ariadne.sim.disk;

import com.google.common.collect.ImmutableSortedMap;
import dev.ariadne.sim.disk.Attributes.Stamps;
import java.util.ArrayList;
import java.util.List;

/** A file, directory or symbolic link. */
abstract class Node {
    private static final Stamps NONE = new Stamps(0, 0, 0, 0755);

    /** Identifies the node. Older nodes have lower IDs. */
    final long id;

    /** The inode number that Java programs see. Unlike the ID, it can have belonged to a deleted file. */
    long number;

    /** How often the running process has opened this node without closing it. */
    int openCount;

    private Stamps stamps = NONE;

    /** The extended attributes. Like times and permissions, they survive a power failure. */
    ImmutableSortedMap<String, byte[]> userAttributes = ImmutableSortedMap.of();

    /** The previous times and permissions for each call that a crash may still undo, in order of time. */
    private List<Before> before = List.of();

    private record Before(long end, Stamps stamps) {}

    Node(long id) {
        this.id = id;
        number = id;
    }

    /** Returns an independent copy. The copy of a directory has no entries. */
    abstract Node copy();

    final <N extends Node> N sameStamps(N copy) {
        Node node = copy;
        node.number = number;
        node.stamps = stamps;
        node.userAttributes = userAttributes;
        node.before = before.isEmpty() ? before : new ArrayList<>(before);
        return copy;
    }

    final Stamps stamps() {
        return stamps;
    }

    /** Sets the times and permissions for a call that ends at {@code end}. The caller guarantees that no crash can happen before {@code now}. */
    final void stamp(long now, long end, Stamps next) {
        if (before.isEmpty()) {
            before = new ArrayList<>();
        }
        before.removeIf(earlier -> earlier.end <= now);
        before.add(new Before(end, stamps));
        stamps = next;
    }

    /** Undoes the changes to times and permissions that were made by calls still unfinished at the time of a crash. */
    final void unstampAfter(long time) {
        for (int i = before.size() - 1; i >= 0 && before.get(i).end > time; i--) {
            stamps = before.get(i).stamps;
        }
        before = List.of();
    }
}
