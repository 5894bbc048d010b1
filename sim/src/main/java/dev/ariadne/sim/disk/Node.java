package dev.ariadne.sim.disk;

import com.google.common.collect.ImmutableSortedMap;
import dev.ariadne.sim.disk.Attributes.Stamps;
import java.util.ArrayList;
import java.util.List;

/** What a name of a disk can stand for. */
abstract class Node {
    private static final Stamps NONE = new Stamps(0, 0, 0, 0755);

    /** Tells nodes apart, and orders them by age. */
    final long id;

    private Stamps stamps = NONE;

    /** The extended attributes. Like times and permissions, they survive a power failure. */
    ImmutableSortedMap<String, byte[]> userAttributes = ImmutableSortedMap.of();

    /** What the stamps were before each call that may still be undone, in order of time. */
    private List<Before> before = List.of();

    private record Before(long end, Stamps stamps) {}

    Node(long id) {
        this.id = id;
    }

    /** A copy in its own right, of a directory one without names. */
    abstract Node copy();

    final <N extends Node> N sameStamps(N copy) {
        Node node = copy;
        node.stamps = stamps;
        node.userAttributes = userAttributes;
        node.before = before.isEmpty() ? before : new ArrayList<>(before);
        return copy;
    }

    final Stamps stamps() {
        return stamps;
    }

    /** Sets the stamps with a call that ends at a time; no crash comes before {@code now} any more. */
    final void stamp(long now, long end, Stamps next) {
        if (before.isEmpty()) {
            before = new ArrayList<>();
        }
        before.removeIf(earlier -> earlier.end <= now);
        before.add(new Before(end, stamps));
        stamps = next;
    }

    /** Undoes stamps of calls that were not over at the time of a crash. */
    final void unstampAfter(long time) {
        for (int i = before.size() - 1; i >= 0 && before.get(i).end > time; i--) {
            stamps = before.get(i).stamps;
        }
        before = List.of();
    }
}
