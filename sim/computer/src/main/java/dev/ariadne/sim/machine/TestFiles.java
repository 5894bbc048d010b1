package dev.ariadne.sim.machine;

import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.file.SimFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Lets a test read and write the files of a machine. No simulated time passes, and no fault is injected. */
final class TestFiles {
    private final SimDisk disk;
    private final FileTree tree;

    TestFiles(SimDisk disk) {
        this.disk = disk;
        tree = disk.tree(SystemProperties.WORKING_DIRECTORY);
    }

    void write(String path, String text) {
        write(path, StandardCharsets.UTF_8.encode(text), 0644);
    }

    /** @param permissions apply only if the file is new */
    void write(String path, ByteBuffer bytes, int permissions) {
        disk.aside(() -> {
            Path file = MachinePaths.of("/").resolve(path).normalize();
            for (int count = 1; count < file.getNameCount(); count++) {
                makeDirectory(
                        MachinePaths.of("/").resolve(file.subpath(0, count)).toString());
            }
            DiskFile open = tree.open(file.toString(), permissions, Opening.CREATE, Opening.TRUNCATE);
            for (long at = 0; bytes.hasRemaining(); ) {
                at += open.write(at, bytes);
            }
            Stamps stamps = tree.attributes(file.toString(), true).stamps();
            if (stamps.modifiedMillis()
                    == 0) { // the disk has no clock before the first boot, and zero means a missing file to java.io
                long millis = SimFiles.INSTALLED_MILLIS;
                tree.setStamps(file.toString(), true, new Stamps(millis, millis, millis, stamps.permissions()));
            }
            open.sync();
            syncDirectory(file);
            return open;
        });
    }

    void delete(String path) {
        disk.aside(() -> {
            Path file = MachinePaths.of("/").resolve(path).normalize();
            deleteAll(file);
            return file;
        });
    }

    /** Makes all files and directories durable. */
    void syncAll() {
        disk.aside(() -> syncTree(MachinePaths.of("/")));
    }

    private Path syncTree(Path path) throws IOException {
        Kind kind = tree.attributes(path.toString(), false).kind();
        if (kind == Kind.DIRECTORY) {
            for (String name : tree.list(path.toString())) {
                syncTree(path.resolve(name));
            }
        }
        if (kind == Kind.DIRECTORY || kind == Kind.FILE) {
            tree.open(path.toString(), 0).sync();
        }
        return path;
    }

    private void deleteAll(Path file) throws IOException {
        try {
            if (tree.attributes(file.toString(), false).kind() == Kind.DIRECTORY) {
                for (String name : tree.list(file.toString())) {
                    deleteAll(file.resolve(name));
                }
            }
            tree.delete(file.toString());
            syncDirectory(file);
        } catch (NoSuchFileException e) {
            // already absent
        }
    }

    private void makeDirectory(String path) throws IOException {
        try {
            tree.createDirectory(path, 0755);
            syncDirectory(MachinePaths.of(path));
        } catch (FileAlreadyExistsException e) {
            // already exists
        }
    }

    private void syncDirectory(Path of) throws IOException {
        tree.open(String.valueOf(of.getParent()), 0).sync();
    }

    String read(String path) {
        return new String(readBytes(path), StandardCharsets.UTF_8);
    }

    byte[] readBytes(String path) {
        return disk.aside(() -> {
            DiskFile open = tree.open(path, 0);
            ByteBuffer bytes = ByteBuffer.allocate((int) open.size());
            while (bytes.hasRemaining() && open.read(bytes.position(), bytes) > 0) {
                // the condition reads until the buffer is full
            }
            return Arrays.copyOf(bytes.array(), bytes.position());
        });
    }

    List<String> list(String path) {
        return disk.aside(() -> tree.list(path));
    }
}
