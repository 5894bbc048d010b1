package dev.ariadne.raft.host;

import dev.ariadne.raft.storage.DirectoryLock;
import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.FileErrors;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A read-only {@link Disk} that changes nothing in its directory, not even the lock file. An attempt to write is a
 * programming error.
 */
@Internal
public final class ReadOnlyDirectory implements Disk, Closeable {
    private final Path directory;

    /**
     * The lock that prevents a node from starting in the directory while this disk is open; null if the directory is
     * not locked.
     */
    private final @Nullable DirectoryLock lock;

    private ReadOnlyDirectory(Path directory, @Nullable DirectoryLock lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /**
     * Opens the data directory of a stopped node, and prevents the node from starting until this disk is closed.
     *
     * @throws IOException if the path is not a directory, or a node is running in it
     */
    public static ReadOnlyDirectory ofStoppedNode(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " is not a directory");
        }
        try {
            return new ReadOnlyDirectory(directory, DirectoryLock.share(directory));
        } catch (FileSystemException e) {
            throw new IOException("cannot open " + directory + ": " + FileErrors.reason(e), e);
        } catch (IOException e) {
            throw new IOException(
                    directory + ": " + e.getMessage() + "; stop the node first, or look at a copy of the directory", e);
        }
    }

    /** Opens a directory without locking it. Use this for files that do not change. */
    public static ReadOnlyDirectory of(Path directory) {
        return new ReadOnlyDirectory(directory, null);
    }

    @Override
    public DiskFile open(String name) throws IOException {
        Path path = directory.resolve(name);
        try {
            return new ReadOnlyFile(FileChannel.open(path, StandardOpenOption.READ));
        } catch (FileSystemException e) {
            throw new IOException("cannot open " + path + ": " + FileErrors.reason(e), e);
        }
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (FileSystemException e) {
            throw new IOException("cannot list " + directory + ": " + FileErrors.reason(e), e);
        }
    }

    @Override
    public DiskFile create(String name) {
        throw readOnly();
    }

    @Override
    public void rename(String from, String to) {
        throw readOnly();
    }

    @Override
    public void delete(String name) {
        throw readOnly();
    }

    @Override
    public void syncDirectory() {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("the directory was opened read-only");
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    private record ReadOnlyFile(FileChannel channel) implements DiskFile {
        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return Math.max(0, channel.read(into, position));
        }

        @Override
        public int write(long position, ByteBuffer from) {
            throw readOnly();
        }

        @Override
        public void truncate(long size) {
            throw readOnly();
        }

        @Override
        public void sync() {
            throw readOnly();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
