package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Disk} backed by a directory of the real file system. The directory is locked against other processes until
 * the disk is closed. Subdirectories and files whose names start with a dot, such as the lock file, are not part of the
 * disk.
 *
 * <p>Never interrupt the thread that uses this disk, because an interrupt closes the file channel in use. Exception
 * messages include the path.
 */
public final class FileDisk implements Disk, Closeable {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9_.-]*");

    /**
     * The number of bytes preallocated at a time, enough for hundreds of small appends. The append that preallocates
     * them waits until all of them are synced.
     */
    static final int ROOM_BYTES = 128 << 10;

    /**
     * Preallocation writes one page at a time. After a larger write, the kernel caches the data in larger units. A sync
     * after a small append must then process a whole unit. That takes longer, and the kernel counts the whole unit as
     * written by this process.
     */
    private static final int PAGE_BYTES = 4 << 10;

    /**
     * A file is synced after this many bytes even if the caller does not request it. Syncing a large file only at the
     * end would delay all other syncs until the whole file is written.
     */
    private static final int UNSYNCED_BYTES_MAX = 1 << 20;

    /** A file is treated as a log, and is therefore preallocated, once this many syncs have each followed an append. */
    private static final int GROWTHS_MIN = 2;

    private final Path directory;

    private final DirectoryLock lock;
    private final ExpectedFiles expected;

    /** Without preallocation, one thread may close a file while another thread creates or opens a file. */
    private final List<ChannelFile> openFiles = new CopyOnWriteArrayList<>();

    private long syncs;

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(PAGE_BYTES);

    private final boolean preallocates;

    private FileDisk(Path directory, DirectoryLock lock, boolean preallocates) {
        this.preallocates = preallocates;
        this.directory = directory;
        this.lock = lock;
        expected = new ExpectedFiles(directory);
    }

    /**
     * Opens a directory, and creates it if necessary. Its parent must exist.
     *
     * @throws IOException if the directory cannot be used or is already locked
     */
    public static FileDisk open(Path directory) throws IOException {
        return open(directory, /* preallocates= */ true);
    }

    /**
     * Like {@link #open(Path)}, for a program that relies on the length of its files after a crash, or opens a file twice. This disk also syncs only on
     * request. Linux reports a failed sync only once, so a program that repeats a failed write would never learn that its earlier writes are lost.
     */
    @Internal
    public static FileDisk openWithoutPreallocation(Path directory) throws IOException {
        return open(directory, /* preallocates= */ false);
    }

    private static FileDisk open(Path directory, boolean preallocates) throws IOException {
        try {
            if (Files.notExists(directory)) {
                PrivateFiles.createDirectory(directory);
                Directories.sync(directory.toAbsolutePath().resolve(".."));
            }
            return new FileDisk(directory, DirectoryLock.take(directory), preallocates);
        } catch (IOException e) {
            throw failed("open directory", directory, e);
        }
    }

    @Override
    public DiskFile create(String name) throws IOException {
        Path path = path(name);
        for (ChannelFile file : openFiles) {
            // Only the newest file may end in preallocated zeros, so trim the open files before creating another.
            file.trim();
        }
        try {
            return opened(path, PrivateFiles.open(path, CREATE_NEW, READ, WRITE));
        } catch (IOException e) {
            throw notWritten("create", path, e);
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        Path path = path(name);
        try {
            return opened(path, FileChannel.open(path, READ, WRITE));
        } catch (IOException e) {
            throw failed("open", path, e);
        }
    }

    private DiskFile opened(Path path, FileChannel channel) throws IOException {
        ChannelFile file = new ChannelFile(path, channel);
        openFiles.add(file);
        expected.add(String.valueOf(path.getFileName()));
        return file;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Path path = path(from);
        try {
            expected.remove(from);
            expected.remove(to);
            Files.move(path, path(to), ATOMIC_MOVE);
            expected.add(to);
        } catch (IOException e) {
            throw notWritten("rename to " + to, path, e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Path path = path(name);
        try {
            expected.remove(name);
            Files.delete(path);
        } catch (IOException e) {
            throw failed("delete", path, e);
        }
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
            for (Path path : paths) {
                String name = String.valueOf(path.getFileName());
                if (!name.startsWith(".") && Files.isRegularFile(path)) {
                    names.add(name);
                }
            }
        } catch (IOException e) {
            throw failed("list", directory, e);
        }
        Collections.sort(names);
        return names;
    }

    @Override
    public void syncDirectory() throws IOException {
        try {
            Directories.sync(directory);
        } catch (IOException e) {
            throw failed("sync directory", directory, e);
        }
    }

    /**
     * Describes the loss if another program has removed or replaced the directory or a file that recovery needs, and
     * otherwise returns null. One thread may call this method while another thread uses the disk.
     */
    @Internal
    public @Nullable String findLoss() {
        return expected.findLoss();
    }

    /** Releases the directory lock. Open files stay open. */
    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** Closes the open files without writing to them, and releases the directory lock. No thread may use the files any more. */
    @Internal
    public void closeWithFiles() throws IOException {
        try (lock) {
            for (ChannelFile file : openFiles) {
                file.channel.close();
            }
        }
    }

    /** Returns the number of file syncs so far. */
    long syncs() {
        return syncs;
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    private Path path(String name) {
        checkArgument(NAME.matcher(name).matches(), "'%s' is not a valid file name in a flat directory", name);
        return directory.resolve(name);
    }

    private static IOException failed(String action, Path path, IOException e) {
        return new IOException(message(action, path, e), e);
    }

    /** Like {@link #failed}, for operations that need free space. */
    private static IOException notWritten(String action, Path path, IOException e) {
        return DiskFullDetector.isReason(e)
                ? new DiskFullException(message(action, path, e), e)
                : failed(action, path, e);
    }

    private static String message(String action, Path path, IOException e) {
        return "cannot " + action + " " + path + ": " + FileErrors.reason(e);
    }

    /**
     * An open file. If the file grows by synced appends, as a log does, it is extended with zeros in advance. Most
     * syncs then write only data, and need not update the file length. The preallocated space is not visible through
     * {@link DiskFile}. That space is released before another file is created, and when this file is closed. If the
     * process ends before that, the file ends in zeros.
     */
    private final class ChannelFile implements DiskFile {
        private final Path path;
        private final FileChannel channel;

        /** The logical size: the end of the written data. */
        private long size;

        /** The physical size. Invariant: at least {@link #size}, and the bytes between the two are zero. */
        private long room;

        /** Bytes written since the last sync. */
        private long unsynced;

        /** Whether anything was appended since the last sync. */
        private boolean grown;

        /** The number of syncs that followed an append. */
        private int growths;

        ChannelFile(Path path, FileChannel channel) throws IOException {
            this.path = path;
            this.channel = channel;
            size = channel.size();
            room = size;
        }

        @Override
        public long size() throws IOException {
            return preallocates ? size : channel.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            int wanted = (int) Math.max(0, Math.min(into.remaining(), size() - position));
            int limit = into.limit();
            try {
                return Math.max(0, channel.read(into.limit(into.position() + wanted), position));
            } catch (IOException e) {
                throw failed("read", path, e);
            } finally {
                into.limit(limit);
            }
        }

        @Override
        public int write(long position, ByteBuffer from) throws IOException {
            if (preallocates && unsynced >= UNSYNCED_BYTES_MAX) {
                force();
            }
            try {
                if (position + from.remaining() > room && growths >= GROWTHS_MIN) {
                    makeRoom(position + from.remaining());
                }
                int written = channel.write(from, position);
                unsynced += written;
                grown |= position + written > size;
                size = Math.max(size, position + written);
                room = Math.max(room, size);
                return written;
            } catch (IOException e) {
                throw notWritten("write", path, e);
            }
        }

        /**
         * Preallocates space beyond {@code end}. Errors are ignored, because the write that follows reports a full
         * disk.
         */
        private void makeRoom(long end) throws IOException {
            long next = end + ROOM_BYTES;
            for (long at = Math.max(size, room); at < next; at = room) {
                zeros.clear().limit((int) Math.min(PAGE_BYTES - at % PAGE_BYTES, next - at));
                try {
                    room = at + channel.write(zeros, at);
                } catch (IOException full) {
                    room = channel.size();
                    return;
                }
            }
        }

        /** Releases the unused preallocated space. */
        private void trim() throws IOException {
            if (room > size) {
                truncate(size);
                sync();
            }
        }

        @Override
        public void truncate(long length) throws IOException {
            try {
                channel.truncate(length);
                size = Math.min(size, length);
                room = size;
            } catch (IOException e) {
                throw failed("truncate", path, e);
            }
        }

        /**
         * Calls fdatasync. It also persists the length, which is needed to read the data; only timestamps may be lost.
         */
        private void force() throws IOException {
            try {
                channel.force(false);
            } catch (IOException e) {
                throw failed("sync", path, e);
            }
            unsynced = 0;
            syncs++;
        }

        @Override
        public void sync() throws IOException {
            force();
            if (grown && preallocates) {
                grown = false;
                growths++;
            }
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(this);
            if (channel.isOpen()) {
                trim();
            }
            channel.close();
        }
    }
}
