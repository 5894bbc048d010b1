package dev.ariadne.sim.machine;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.disk.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/** An immutable copy of a directory of a machine. Other runs install it, so that they need not repeat the work that created it. */
@Internal
public final class DiskImage {
    private static final int PAGE_BYTES = 4096;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    /** @param pages the pages of a file that are not all zero, by their positions */
    private record Entry(String path, Attributes attributes, Map<Long, byte[]> pages, String linkTarget) {}

    /** A directory precedes its contents. */
    private final List<Entry> entries = new ArrayList<>();

    private DiskImage() {}

    /** Copies a directory. Its parent must exist on the machines that install the copy. */
    public static DiskImage of(Machine machine, String directory) {
        SimDisk disk = machine.process().disk();
        return disk.aside(() -> {
            DiskImage image = new DiskImage();
            FileTree tree = disk.tree("/");
            for (String name : directory.equals("/") ? tree.list("/") : List.of(directory.substring(1))) {
                image.add(tree, "/" + name);
            }
            return image;
        });
    }

    private void add(FileTree tree, String path) throws IOException {
        Attributes attributes = tree.attributes(path, false);
        switch (attributes.kind()) {
            case FILE -> entries.add(new Entry(path, attributes, pages(tree, path), ""));
            case DIRECTORY -> {
                entries.add(new Entry(path, attributes, Map.of(), ""));
                for (String name : tree.list(path)) {
                    add(tree, path + "/" + name);
                }
            }
            default -> entries.add(new Entry(path, attributes, Map.of(), tree.readLink(path)));
        }
    }

    private static Map<Long, byte[]> pages(FileTree tree, String path) throws IOException {
        Map<Long, byte[]> pages = new TreeMap<>();
        try (DiskFile file = tree.open(path, 0)) {
            long size = file.size();
            for (long position = 0; position < size; position += PAGE_BYTES) {
                byte[] page = new byte[(int) Math.min(PAGE_BYTES, size - position)];
                file.peek(position, ByteBuffer.wrap(page));
                if (!Arrays.equals(page, 0, page.length, ZEROS, 0, page.length)) {
                    pages.put(position, page);
                }
            }
        }
        return pages;
    }

    /** Writes the directory durably to a machine that does not have it yet. */
    public void installOn(Machine machine) {
        SimDisk disk = machine.process().disk();
        disk.aside(() -> {
            FileTree tree = disk.tree("/");
            for (Entry entry : entries) {
                create(tree, entry);
            }
            return tree;
        });
        machine.files().syncAll();
    }

    private static void create(FileTree tree, Entry entry) throws IOException {
        Attributes.Stamps stamps = entry.attributes.stamps();
        switch (entry.attributes.kind()) {
            case FILE -> {
                try (DiskFile file = tree.open(entry.path, stamps.permissions(), Opening.CREATE, Opening.WRITE)) {
                    file.truncate(entry.attributes.size());
                    for (Map.Entry<Long, byte[]> page : entry.pages.entrySet()) {
                        file.write(page.getKey(), ByteBuffer.wrap(page.getValue()));
                    }
                }
            }
            case DIRECTORY -> tree.createDirectory(entry.path, stamps.permissions());
            default -> tree.symlink(entry.path, entry.linkTarget);
        }
        tree.setStamps(entry.path, false, stamps);
    }
}
