package dev.ariadne.sim.hook.file;

import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.Guest;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.MappedByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code java.io.File} and the default file system of {@code java.nio.file}. */
public class FileHooks {
    private static final long PATH = Guest.UNSAFE.objectFieldOffset(File.class, "path");
    private static final int EXISTS = 1;
    private static final int REGULAR = 2;
    private static final int DIRECTORY = 4;
    private static final int EXECUTE = 1;
    private static final int WRITE = 2;
    private static final int READ = 4;

    protected FileHooks() {}

    public static FileCalls files() {
        return Guest.required().files();
    }

    /**
     * Returns whether the simulated machine handles operations on a file. The JDK rejects a path with a NUL character without calling the operating
     * system.
     */
    public static boolean isOurs(File file) {
        Objects.requireNonNull(file); // Unsafe would crash the JVM
        String path = (String) Guest.UNSAFE.getReference(file, PATH);
        RealFileReads.usesName(path);
        return Guest.isHere() && path.indexOf(0) < 0;
    }

    // Queries.

    private static boolean has(File file, int attribute) {
        return (files().getBooleanAttributes(file) & attribute) != 0;
    }

    public static boolean exists(File file) {
        return has(file, EXISTS);
    }

    public static boolean isFile(File file) {
        return has(file, REGULAR);
    }

    public static boolean isDirectory(File file) {
        return has(file, DIRECTORY);
    }

    public static boolean isHidden(File file) {
        return file.getName().startsWith(".");
    }

    public static boolean canRead(File file) {
        return files().checkAccess(file, READ);
    }

    public static boolean canWrite(File file) {
        return files().checkAccess(file, WRITE);
    }

    public static boolean canExecute(File file) {
        return files().checkAccess(file, EXECUTE);
    }

    public static long lastModified(File file) {
        return files().getLastModifiedTime(file);
    }

    public static long length(File file) {
        return files().getLength(file);
    }

    public static String @Nullable [] list(File file) {
        return files().list(file);
    }

    public static long getTotalSpace(File file) {
        return files().getSpace(file, 0);
    }

    public static long getFreeSpace(File file) {
        return files().getSpace(file, 1);
    }

    public static long getUsableSpace(File file) {
        return files().getSpace(file, 2);
    }

    public static String getCanonicalPath(File file) throws IOException {
        return files().canonicalize(file);
    }

    public static String getAbsolutePath(File file) {
        return files().absolute(Path.of(file.getPath())).toString();
    }

    // Changes.

    public static boolean createNewFile(File file) throws IOException {
        return files().createFileExclusively(file);
    }

    public static boolean delete(File file) {
        return files().delete(file);
    }

    public static void deleteOnExit(File file) {
        files().deleteOnExit(file);
    }

    public static boolean mkdir(File file) {
        return files().createDirectory(file);
    }

    public static boolean renameTo(File file, File to) {
        return isOurs(to) && files().rename(file, to);
    }

    public static boolean setLastModified(File file, long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("Negative time");
        }
        return files().setLastModifiedTime(file, millis);
    }

    public static boolean setReadOnly(File file) {
        return files().setPermission(file, WRITE, false, false);
    }

    public static boolean setWritable(File file, boolean enable, boolean ownerOnly) {
        return files().setPermission(file, WRITE, enable, ownerOnly);
    }

    public static boolean setReadable(File file, boolean enable, boolean ownerOnly) {
        return files().setPermission(file, READ, enable, ownerOnly);
    }

    public static boolean setExecutable(File file, boolean enable, boolean ownerOnly) {
        return files().setPermission(file, EXECUTE, enable, ownerOnly);
    }

    public static File createTempFile(String prefix, @Nullable String suffix, @Nullable File directory)
            throws IOException {
        return files().createTemporary(prefix, suffix, directory);
    }

    // The default file system. Its internal types are passed as Object.

    public static FileSystemProvider provider(Object fileSystem) {
        return files().provider();
    }

    public static Object toAbsolutePath(Object path) {
        return files().absolute((Path) path);
    }

    public static Path toRealPath(Object path, LinkOption[] options) throws IOException {
        return files().real((Path) path, options);
    }

    public static FileTime installationTime(Object attributes) {
        return FileTime.fromMillis(files().installedMillis());
    }

    /** Syncs a simulated mapping after the JDK has forced its buffer. */
    public static void force(MappedByteBuffer buffer) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.files().forced(buffer);
        }
    }

    public static Path temporaryDirectory(Path real) {
        return Guest.isHere() ? files().temporaryDirectory() : real;
    }

    public static WatchService newWatchService(Object fileSystem) {
        return files().newWatchService();
    }

    public static WatchKey register(
            Object path, WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier[] modifiers)
            throws IOException {
        return files().register((Path) path, watcher, events, modifiers);
    }

    public static Iterable<FileStore> getFileStores(Object fileSystem) {
        return files().stores();
    }

    public static UserPrincipalLookupService getUserPrincipalLookupService(Object fileSystem) {
        return files().accounts();
    }

    public static Set<String> supportedFileAttributeViews(Object fileSystem) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.of("basic", "posix", "unix", "owner", "user")));
    }

    /** Corrects the trailing slash of a URI, which the JDK derives from the real file system. */
    public static URI toUri(URI real, Object path) {
        if (!Guest.isHere()) {
            return real;
        }
        String text = real.toString();
        boolean isDirectory = files().peekIsDirectory(files().absolute((Path) path));
        return isDirectory == text.endsWith("/")
                ? real
                : URI.create(isDirectory ? text + "/" : text.substring(0, text.length() - 1));
    }

    /** Opens the channel of {@code Files.readAllBytes}, which an interrupt does not close. */
    public static SeekableByteChannel newUninterruptibleChannel(Path path, OpenOption[] options) throws IOException {
        SeekableByteChannel channel = Files.newByteChannel(path, options);
        if (Guest.isHere()) {
            files().ignoreInterrupts(channel);
        }
        return channel;
    }

    /** Replaces the lookup in {@code mime.types}, which a machine does not have. The JDK then uses its built-in table. */
    public static @Nullable String probeContentType(Object detector, Path path) {
        return null;
    }

    public static List<FileSystemProvider> installedProviders() {
        return FileSystemProviders.of(Guest.required());
    }
}
