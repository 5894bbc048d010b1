package dev.ariadne.sim.disk;

import java.util.TreeMap;

/**
 * A directory, with the entries that running code sees and the settled entries. {@link DirectoryTree} holds the
 * operations between the two states.
 */
final class Folder extends Node {
    /** The size that a directory reports. */
    static final int BYTES = 4096;

    TreeMap<String, Node> visible = new TreeMap<>();
    final TreeMap<String, Node> certain = new TreeMap<>();

    Folder(long id) {
        super(id);
    }

    @Override
    Folder copy() {
        return sameStamps(new Folder(id));
    }
}
