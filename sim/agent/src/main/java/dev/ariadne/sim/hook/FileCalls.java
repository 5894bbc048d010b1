package dev.ariadne.sim.hook;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file operations of a machine that the hooks in the JDK call. */
public abstract class FileCalls {
    /** Whether a path is a readable real file, such as one of the JDK or the program's class path. */
    public abstract boolean isOutside(String path);

    // Operations on open files. Simulated descriptor numbers never collide with real ones.

    public abstract int openInput(String path) throws FileNotFoundException;

    public abstract int openOutput(String path, boolean appends) throws FileNotFoundException;

    /** @param mode a mode of {@code RandomAccessFile} */
    public abstract int openRandom(String path, String mode) throws FileNotFoundException;

    /** Returns the open file or standard stream with a number, or null. */
    public abstract @Nullable FileHandle handle(int number);

    /** Wraps the channel of a stream on a real file, so that it can be used together with simulated channels. */
    public abstract FileChannel adopt(FileChannel real, String path);

    public abstract void close(int number) throws IOException;

    // Operations of java.io.File, named as in the JDK's FileSystem class.

    public abstract int getBooleanAttributes(File file);

    public abstract boolean checkAccess(File file, int access);

    public abstract long getLastModifiedTime(File file);

    public abstract long getLength(File file);

    public abstract boolean createFileExclusively(File file) throws IOException;

    public abstract boolean delete(File file);

    public abstract String @Nullable [] list(File file);

    public abstract boolean createDirectory(File file);

    public abstract boolean rename(File from, File to);

    public abstract boolean setLastModifiedTime(File file, long millis);

    public abstract boolean setPermission(File file, int access, boolean enable, boolean ownerOnly);

    public abstract long getSpace(File file, int which);

    public abstract String canonicalize(File file) throws IOException;

    public abstract File createTemporary(String prefix, @Nullable String suffix, @Nullable File directory)
            throws IOException;

    public abstract void deleteOnExit(File file);

    // Operations of java.nio.file.

    public abstract FileSystemProvider provider();

    public abstract Path absolute(Path path);

    public abstract Path real(Path path, LinkOption... options) throws IOException;

    public abstract void forced(MappedByteBuffer buffer);

    /** Returns the modification time of the files of the JDK and the class path. */
    public abstract long installedMillis();

    /** Makes a range of mapped memory durable. */
    public abstract void force(long address, long length) throws IOException;

    /** Maps a range of a file as a {@code MemorySegment} of an {@code Arena}. */
    public abstract Object mapSegment(
            FileChannel channel, FileChannel.MapMode mode, long position, long size, Object arena) throws IOException;

    /** Returns {@code java.io.tmpdir} as it was when the process started. */
    public abstract Path temporaryDirectory();

    public abstract WatchService newWatchService();

    public abstract WatchKey register(
            Path path, WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier[] modifiers)
            throws IOException;

    public abstract List<FileStore> stores();

    public abstract UserPrincipalLookupService accounts();

    /** Makes a simulated channel stay open when its thread is interrupted. */
    public abstract void ignoreInterrupts(Channel channel);

    /** Returns whether a path is a directory, without taking time. */
    public abstract boolean peekIsDirectory(Path path);
}
