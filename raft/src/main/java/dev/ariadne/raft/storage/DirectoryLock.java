package dev.ariadne.raft.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a directory has only one owner. A lock on a file in the directory excludes other processes. The
 * operating system releases that lock as soon as this process closes any descriptor of the file. This class therefore
 * also tracks the directories that this process has locked, and never opens the lock file of such a directory a second
 * time.
 */
@Internal
public final class DirectoryLock implements Closeable {
    private static final String FILE = ".lock";

    /** The directories that this process owns. Guarded by its own monitor. */
    private static final Set<Path> OWNED = new LinkedHashSet<>();

    private final Path directory;

    /**
     * The lock file, which holds the lock as long as it is open. Null if this is a shared lock on a directory that has
     * no lock file.
     */
    private final @Nullable FileChannel file;

    private DirectoryLock(Path directory, @Nullable FileChannel file) {
        this.directory = directory;
        this.file = file;
    }

    /**
     * @throws IOException if the directory is already locked; the message states whether this process or another one
     *     holds the lock
     */
    static DirectoryLock take(Path directory) throws IOException {
        return take(directory, false);
    }

    /**
     * Takes a shared lock, which prevents a node from starting in the directory. Writes nothing.
     *
     * @throws IOException if a node is running in the directory
     */
    public static DirectoryLock share(Path directory) throws IOException {
        return take(directory, true);
    }

    private static DirectoryLock take(Path directory, boolean shared) throws IOException {
        Path real = directory.toRealPath();
        synchronized (OWNED) {
            if (!OWNED.add(real)) {
                throw new IOException("it is in use by this process");
            }
        }
        try {
            return new DirectoryLock(real, lock(real.resolve(FILE), shared));
        } catch (IOException | RuntimeException e) {
            leave(real);
            throw e;
        }
    }

    private static @Nullable FileChannel lock(Path path, boolean shared) throws IOException {
        if (shared && !Files.exists(path)) {
            return null;
        }
        FileChannel channel = shared ? FileChannel.open(path, READ) : PrivateFiles.open(path, CREATE, WRITE);
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, shared) != null) {
                return channel;
            }
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw new IOException("it is in use by another process");
    }

    private static void leave(Path directory) {
        synchronized (OWNED) {
            OWNED.remove(directory);
        }
    }

    /** Releases the lock. Further calls have no effect. */
    @Override
    public void close() throws IOException {
        if (file == null || file.isOpen()) {
            try {
                if (file != null) {
                    file.close();
                }
            } finally {
                leave(directory);
            }
        }
    }
}
