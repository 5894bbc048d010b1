package dev.ariadne.sim.disk;

import java.util.TreeMap;

/**
 * A directory. It holds both the entries that running code sees and the entries that survive any crash.
 * {@link DirectoryTree} holds the operations that turn the crash-proof entries into the visible entries.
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
