package dev.ariadne.sim.machine;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileImage;
import dev.ariadne.sim.disk.FileImage.SegmentStore;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.disk.SimDisk;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** An immutable copy of a directory of a machine. Other runs install it, so that they need not repeat the work that created it. */
@Internal
public final class DiskImage {
    private record Entry(String path, Kind kind, Stamps stamps, FileImage contents, String linkTarget) {}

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
        Kind kind = attributes.kind();
        FileImage contents = kind == Kind.FILE ? contents(tree, path) : FileImage.EMPTY;
        String linkTarget = kind == Kind.SYMBOLIC_LINK ? tree.readLink(path) : "";
        entries.add(new Entry(path, kind, attributes.stamps(), contents, linkTarget));
        if (kind == Kind.DIRECTORY) {
            for (String name : tree.list(path)) {
                add(tree, path + "/" + name);
            }
        }
    }

    private static FileImage contents(FileTree tree, String path) throws IOException {
        try (DiskFile file = tree.open(path, 0)) {
            return FileImage.of(file);
        }
    }

    /** Writes the names and attributes to the output, and the files' data to the store. */
    public void encode(DataOutput out, SegmentStore store) throws IOException {
        out.writeInt(entries.size());
        for (Entry entry : entries) {
            out.writeUTF(entry.path);
            out.writeUTF(entry.kind.name());
            out.writeLong(entry.stamps.createdMillis());
            out.writeLong(entry.stamps.modifiedMillis());
            out.writeLong(entry.stamps.accessedMillis());
            out.writeInt(entry.stamps.permissions());
            out.writeLong(entry.stamps.changedMillis());
            out.writeInt(entry.stamps.modifiedExtraNanos());
            out.writeInt(entry.stamps.accessedExtraNanos());
            entry.contents.encode(out, store);
            out.writeUTF(entry.linkTarget);
        }
    }

    /** Reads the output of {@link #encode}. */
    public static DiskImage decode(DataInput in, SegmentStore store) throws IOException {
        DiskImage image = new DiskImage();
        for (int left = in.readInt(); left > 0; left--) {
            String path = in.readUTF();
            Kind kind = Kind.valueOf(in.readUTF());
            Stamps stamps = new Stamps(
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readInt(),
                    in.readLong(),
                    in.readInt(),
                    in.readInt());
            image.entries.add(new Entry(path, kind, stamps, FileImage.decode(in, store), in.readUTF()));
        }
        return image;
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
        Stamps stamps = entry.stamps;
        switch (entry.kind) {
            case FILE -> {
                try (DiskFile file = tree.open(entry.path, stamps.permissions(), Opening.CREATE, Opening.WRITE)) {
                    file.install(entry.contents);
                }
            }
            case DIRECTORY -> tree.createDirectory(entry.path, stamps.permissions());
            default -> tree.symlink(entry.path, entry.linkTarget);
        }
        tree.setStamps(entry.path, false, stamps);
    }
}
