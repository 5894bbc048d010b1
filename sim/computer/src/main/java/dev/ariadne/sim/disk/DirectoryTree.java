package dev.ariadne.sim.disk;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.disk.Attributes.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of all directories of a disk. It keeps three things: the entries that survive any crash, the later
 * operations that a crash could still undo, and the entries that running code sees as a result of those operations. The
 * operations form one sequence, as in a file system's journal, so a rename between directories is atomic.
 */
final class DirectoryTree {
    /** The ID of the root directory, which is lower than the ID of any created node. */
    private static final long ROOT = -1;

    final Folder root;
    private final List<Change.OfNames> changes = new ArrayList<>();

    /** A sync has covered all changes before this index. */
    private int decided;

    /** The number of visible names of each node; null if they must be counted again. */
    private @Nullable Multiset<Long> links;

    DirectoryTree() {
        this(new Folder(ROOT));
    }

    private DirectoryTree(Folder root) {
        this.root = root;
    }

    /** Returns a deep copy. */
    DirectoryTree copy() {
        Map<Long, Node> nodes = nodes();
        TreeMap<Long, Node> copies = new TreeMap<>();
        nodes.forEach((id, node) -> copies.put(id, node.copy()));
        for (Node node : nodes.values()) {
            if (node instanceof Folder folder && copies.get(node.id) instanceof Folder copy) {
                folder.visible.forEach((name, child) -> copy.visible.put(name, copyOf(child, copies)));
                folder.certain.forEach((name, child) -> copy.certain.put(name, copyOf(child, copies)));
            }
        }
        DirectoryTree copy = new DirectoryTree(copyOf(root, copies));
        for (Change.OfNames change : changes) {
            copy.changes.add(change.sameFate(new Change.OfNames(
                    change.start,
                    change.end,
                    change.from == null ? null : copyOf(change.from, copies),
                    change.removed,
                    change.to == null ? null : copyOf(change.to, copies),
                    change.added,
                    change.node == null ? null : copyOf(change.node, copies))));
        }
        copy.decided = decided;
        return copy;
    }

    @SuppressWarnings("unchecked") // the cast is safe because a copy has the same class as its original
    private static <N extends Node> N copyOf(N node, Map<Long, Node> copies) {
        return (N) copies.getOrDefault(node.id, node);
    }

    boolean isEmpty() {
        return root.visible.isEmpty() && root.certain.isEmpty() && changes.isEmpty();
    }

    void clear() {
        links = null;
        root.visible.clear();
        root.certain.clear();
        changes.clear();
        decided = 0;
    }

    /** Returns the entries of the root that are durable at the given time. */
    Map<String, Node> durableAt(long time) {
        TreeMap<String, Node> durable = new TreeMap<>(root.certain);
        for (Change.OfNames change : changes.subList(0, durableChanges(time))) {
            if (change.from == root && change.removed != null) {
                durable.remove(change.removed);
            }
            if (change.to == root && change.added != null && change.node != null) {
                durable.put(change.added, change.node);
            }
        }
        return durable;
    }

    /** Returns all files that have a name now or could have one after a crash, ordered by ID. */
    List<SimFile> files() {
        List<SimFile> files = new ArrayList<>();
        for (Node node : nodes().values()) {
            if (node instanceof SimFile file) {
                files.add(file);
            }
        }
        return files;
    }

    /** Like {@link #files}, but includes directories and links. */
    Map<Long, Node> nodes() {
        TreeMap<Long, Node> nodes = new TreeMap<>();
        ArrayDeque<Folder> left = new ArrayDeque<>();
        meet(root, nodes, left);
        for (Change.OfNames change : changes) {
            meet(change.from, nodes, left);
            meet(change.to, nodes, left);
            meet(change.node, nodes, left);
        }
        while (!left.isEmpty()) {
            Folder folder = left.remove();
            folder.visible.values().forEach(node -> meet(node, nodes, left));
            folder.certain.values().forEach(node -> meet(node, nodes, left));
        }
        return nodes;
    }

    private static void meet(@Nullable Node node, Map<Long, Node> nodes, ArrayDeque<Folder> left) {
        if (node != null && nodes.putIfAbsent(node.id, node) == null && node instanceof Folder folder) {
            left.add(folder);
        }
    }

    /**
     * Returns a map from paths to files: the files that survive any crash if {@code certain} is set, and otherwise the
     * files that programs see. The paths have no leading slash.
     */
    Map<String, SimFile> byPath(boolean certain) {
        TreeMap<String, SimFile> files = new TreeMap<>();
        addTo(files, "", root, certain);
        return files;
    }

    private static void addTo(Map<String, SimFile> files, String prefix, Folder folder, boolean certain) {
        (certain ? folder.certain : folder.visible).forEach((name, node) -> {
            if (node instanceof SimFile file) {
                files.put(prefix + name, file);
            } else if (node instanceof Folder child) {
                addTo(files, prefix + name + "/", child, certain);
            }
        });
    }

    Attributes attributes(Node node) {
        if (node instanceof SimFile file) {
            return new Attributes(Kind.FILE, node.id, node.number, file.size(), links(file), node.stamps());
        }
        return node instanceof SymbolicLink link
                ? new Attributes(Kind.SYMBOLIC_LINK, node.id, link.target.length(), 1, node.stamps())
                : new Attributes(Kind.DIRECTORY, node.id, Folder.BYTES, 1, node.stamps());
    }

    /** Returns the number of names of a file. */
    int links(SimFile file) {
        if (links == null) {
            links = HashMultiset.create();
            countLinks(root, links);
        }
        return links.count(file.id);
    }

    private static void countLinks(Folder folder, Multiset<Long> counts) {
        for (Node node : folder.visible.values()) {
            counts.add(node.id);
            if (node instanceof Folder child) {
                countLinks(child, counts);
            }
        }
    }

    /** Returns the corrupted ranges of all reachable files, ordered by file. */
    List<Damage> damage() {
        List<Damage> damage = new ArrayList<>();
        for (SimFile file : files()) {
            if (file.isDamaged()) {
                file.damage(pathOf(file), damage);
            }
        }
        return damage;
    }

    private String pathOf(SimFile file) {
        for (boolean certain : new boolean[] {false, true}) {
            for (Map.Entry<String, SimFile> entry : byPath(certain).entrySet()) {
                if (entry.getValue() == file) {
                    return entry.getKey();
                }
            }
        }
        return "";
    }

    // Directory operations.

    void add(long start, long end, Folder to, String name, Node node) {
        change(new Change.OfNames(start, end, null, null, to, name, node));
    }

    void remove(long start, long end, Folder from, String name) {
        change(new Change.OfNames(start, end, from, name, null, null, null));
    }

    void move(long start, long end, Folder from, String name, Folder to, String newName, Node node) {
        change(new Change.OfNames(start, end, from, name, to, newName, node));
    }

    private void change(Change.OfNames change) {
        changes.add(change);
        apply(change, false);
    }

    /**
     * Syncs the pending directory operations, in order, up to the last operation that either concerns the given node or
     * had finished by {@code until}. Returns whether it synced any operation.
     */
    boolean sync(Node node, long until, long at, boolean held) {
        int limit = changes.size();
        while (limit > decided
                && changes.get(limit - 1).end > until
                && !changes.get(limit - 1).concerns(node)) {
            limit--;
        }
        boolean any = decided < limit;
        for (; decided < limit; decided++) {
            changes.get(decided).decide(at, held);
        }
        return any;
    }

    /** Makes the given number of unsynced operations durable at the given time, oldest first. */
    void commit(int count, long at) {
        for (int limit = decided + count; decided < limit; decided++) {
            changes.get(decided).decide(at, true);
        }
    }

    /** Writes back the operations that are due. */
    void writeBack(DiskRules rules, long now) {
        changes.forEach(change -> change.writeBack(rules, now));
        countDecided();
    }

    /**
     * Merges the operations that are durable at the given time into the crash-proof state. The caller guarantees that
     * no crash can happen earlier.
     */
    void settle(long time) {
        int durable = durableChanges(time);
        changes.subList(0, durable).forEach(change -> apply(change, true));
        changes.subList(0, durable).clear();
        decided -= durable;
    }

    void undoAfter(long time) {
        changes.removeIf(change -> change.end > time);
        changes.forEach(change -> change.undecideAfter(time));
        countDecided();
        showCertain();
        changes.forEach(change -> apply(change, false));
    }

    /** Applies a power loss in which a prefix of the directory operations survives. Call {@link #undoAfter} first. */
    void losePower(long time, Survival survival) {
        survival.next();
        keep(survival.prefix(durableChanges(time), changes.size()));
    }

    /** Applies a power loss in which only the operations that the journal committed survive. Call {@link #undoAfter} first. */
    void replayJournal(long time, Survival survival) {
        int committed = durableChanges(time);
        survival.lose(changes.size() - committed);
        keep(committed);
    }

    private void keep(int kept) {
        changes.subList(0, kept).forEach(change -> apply(change, true));
        changes.clear();
        decided = 0;
        showCertain();
    }

    private void showCertain() {
        links = null;
        for (Node node : nodes().values()) {
            if (node instanceof Folder folder) {
                folder.visible = new TreeMap<>(folder.certain);
            }
        }
    }

    private void countDecided() {
        decided = 0;
        while (decided < changes.size() && !changes.get(decided).isUndecided()) {
            decided++;
        }
    }

    /**
     * Counts the operations from the oldest up to the last one that a sync made durable. The count includes earlier
     * operations whose sync failed.
     */
    private int durableChanges(long time) {
        int durable = changes.size();
        while (durable > 0 && !changes.get(durable - 1).isDurableAt(time)) {
            durable--;
        }
        return durable;
    }

    private void apply(Change.OfNames change, boolean certain) {
        if (change.from != null && change.removed != null) {
            Node removed = (certain ? change.from.certain : change.from.visible).remove(change.removed);
            countLink(removed, -1, certain);
        }
        if (change.to != null && change.added != null && change.node != null) {
            Node replaced = (certain ? change.to.certain : change.to.visible).put(change.added, change.node);
            countLink(replaced, -1, certain);
            countLink(change.node, 1, certain);
        }
    }

    private void countLink(@Nullable Node node, int change, boolean certain) {
        if (node != null && links != null && !certain) {
            links.setCount(node.id, Math.max(0, links.count(node.id) + change));
        }
    }
}
