package dev.ariadne.sim.file;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.io.ByteStreams;
import dev.ariadne.sim.hook.process.PermissionChecks;
import dev.ariadne.sim.hook.process.SecurityManagers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.LinkOption;
import java.nio.file.LinkPermission;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The default file system's provider for the programs of one machine. It uses only the string form of the paths that it
 * is given. {@linkplain SimFiles#isOutside Real paths} are read through the real provider, and cannot be modified.
 */
public final class SimFileSystemProvider extends FileSystemProvider {
    private static final String USER = "user:";

    private final SimFiles files;
    private final FileSystemProvider real;
    private final Moves moves;
    private @Nullable ExecutorService defaultExecutor;

    /** @param real the real provider of the default file system */
    public SimFileSystemProvider(SimFiles files, FileSystemProvider real) {
        this.files = files;
        this.real = real;
        moves = new Moves(files);
    }

    /** Returns the same files for a program that makes POSIX calls. */
    public PosixFiles posix() {
        return new PosixFiles(files);
    }

    // The file system itself is the real one.

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> env) throws IOException {
        return real.newFileSystem(uri, env);
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return real.getFileSystem(uri);
    }

    @Override
    public Path getPath(URI uri) {
        return real.getPath(uri);
    }

    // File operations. The stream methods are overridden because the inherited ones would use their path's provider,
    // which depends on the calling thread.

    @Override
    public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
        for (OpenOption option : options) {
            if (option == StandardOpenOption.APPEND || option == StandardOpenOption.WRITE) {
                throw new UnsupportedOperationException("'" + option + "' not allowed");
            }
        }
        return Channels.newInputStream(open(path, ImmutableSet.copyOf(options)).ignoreInterrupts());
    }

    @Override
    public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        Set<OpenOption> asked = new LinkedHashSet<>(List.of(options));
        if (asked.isEmpty()) {
            asked.add(StandardOpenOption.CREATE);
            asked.add(StandardOpenOption.TRUNCATE_EXISTING);
        }
        checkArgument(!asked.contains(StandardOpenOption.READ), "READ not allowed");
        asked.add(StandardOpenOption.WRITE);
        return Channels.newOutputStream(open(path, asked).ignoreInterrupts());
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return open(path, options, attributes);
    }

    private SimFileChannel open(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        String name = text(path);
        OpenMode mode = OpenMode.of(options);
        int permissions = Modes.of(Modes.FILE, attributes);
        mode.checkPermissions(path.toString());
        SimFileChannel channel = files.open(name, mode, permissions).simulatedChannel();
        for (OpenOption option : options) {
            if (OpenMode.isDirect(option)) {
                channel.useDirectIo();
            }
        }
        return channel;
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path,
            Set<? extends OpenOption> options,
            @Nullable ExecutorService executor,
            FileAttribute<?>... attributes)
            throws IOException {
        if (options.contains(StandardOpenOption.APPEND)) {
            throw new UnsupportedOperationException("APPEND not allowed");
        }
        return new SimAsynchronousFileChannel(
                open(path, options, attributes), executor == null ? defaultExecutor() : executor);
    }

    private ExecutorService defaultExecutor() {
        if (defaultExecutor == null) {
            defaultExecutor = Executors.newCachedThreadPool(defaultThreadFactory());
        }
        return defaultExecutor;
    }

    private static ThreadFactory defaultThreadFactory() {
        String name = System.getProperty("java.nio.channels.DefaultThreadPool.threadFactory");
        if (name == null) {
            return task -> {
                Thread thread = new Thread(task);
                thread.setDaemon(true);
                return thread;
            };
        }
        try {
            return Class.forName(name, true, ClassLoader.getSystemClassLoader())
                    .asSubclass(ThreadFactory.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot create the thread factory " + name, e);
        }
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        PermissionChecks.permission(new LinkPermission("hard"));
        PermissionChecks.write(link.toString());
        PermissionChecks.write(existing.toString());
        checkInside(link, existing);
        files.run(() -> files.tree().link(text(link), text(existing)));
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        if (attributes.length > 0) {
            throw new UnsupportedOperationException(
                    "Initial file attributes not supported when creating symbolic link");
        }
        PermissionChecks.permission(new LinkPermission("symbolic"));
        PermissionChecks.write(link.toString());
        checkInside(link);
        files.run(() -> files.tree().symlink(text(link), target.toString()));
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        PermissionChecks.readLink(link.toString());
        ExternalFile external = files.overlay.external(text(link), false);
        if (external != null) {
            return MachinePaths.of(external.readLink());
        }
        return MachinePaths.of(files.call(() -> files.tree().readLink(text(link))));
    }

    // Directories.

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        PermissionChecks.write(path.toString());
        if (files.overlay.external(text(path)) != null && files.peekIsDirectory(text(path))) {
            throw new FileAlreadyExistsException(path.toString());
        }
        checkInside(path);
        int permissions = Modes.of(Modes.DIRECTORY, attributes);
        files.run(() -> files.createDirectory(text(path), permissions));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        Objects.requireNonNull(filter);
        PermissionChecks.read(path.toString());
        Iterable<Path> entries = Iterables.transform(files.stream(text(path)), path::resolve);
        return new NameStream(this, path, files.tree().follow(text(path)), entries, filter);
    }

    // Files and directories.

    @Override
    public void delete(Path path) throws IOException {
        PermissionChecks.delete(path.toString());
        checkInside(path);
        files.run(() -> files.delete(text(path)));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        PermissionChecks.read(source.toString());
        PermissionChecks.write(target.toString());
        if (List.of(options).contains(LinkOption.NOFOLLOW_LINKS)
                && SecurityManagers.installed() != null
                && files.attributes(text(source), false).isSymbolicLink()) {
            PermissionChecks.permission(new LinkPermission("symbolic"));
        }
        checkInside(target);
        if (files.overlay.external(text(source)) != null) {
            copyIn(source, target, options);
        } else {
            moves.copy(text(source), text(target), options);
        }
    }

    private void copyIn(Path source, Path target, CopyOption... options) throws IOException {
        if (List.of(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
            deleteIfExists(target);
        }
        if (files.attributes(text(source), true).isDirectory()) {
            createDirectory(target);
            return;
        }
        try (InputStream from = newInputStream(source);
                OutputStream to = newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            ByteStreams.copy(from, to); // copy to the end of the stream, because files in /proc report a size of 0
        }
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        PermissionChecks.write(source.toString());
        PermissionChecks.write(target.toString());
        checkInside(source, target);
        moves.move(text(source), text(target), options);
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        if (path.equals(other)) {
            return true;
        }
        if (path.getFileSystem() != other.getFileSystem()) {
            return false;
        }
        PermissionChecks.read(path.toString());
        PermissionChecks.read(other.toString());
        return files.attributes(text(path), true)
                .fileKey()
                .equals(files.attributes(text(other), true).fileKey());
    }

    @Override
    public boolean isHidden(Path path) {
        PermissionChecks.read(path.toString());
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        PermissionChecks.runtime("getFileStoreAttributes");
        PermissionChecks.read(path.toString());
        return new Store(files, files.attributes(text(path), true).volume());
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        int access = 0;
        for (AccessMode mode : modes) {
            access |= switch (mode) {
                case READ -> 4;
                case WRITE -> 2;
                case EXECUTE -> 1;
            };
        }
        if (access == 0 || (access & 4) != 0) {
            PermissionChecks.read(path.toString());
        }
        if ((access & 2) != 0) {
            PermissionChecks.write(path.toString());
        }
        if ((access & 1) != 0) {
            PermissionChecks.execute(path.toString());
        }
        if (!Lookups.run(() -> files.attributes(text(path), true)).allows(access)) {
            throw new AccessDeniedException(path.toString());
        }
    }

    // Attributes.

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        if (Objects.requireNonNull(type) == UserDefinedFileAttributeView.class) {
            return type.cast(userView(path, options));
        }
        if (type == BasicFileAttributeView.class) {
            return type.cast(view(path, "basic", options).basic());
        }
        String name =
                type == PosixFileAttributeView.class ? "posix" : type == FileOwnerAttributeView.class ? "owner" : "";
        return name.isEmpty() ? null : type.cast(view(path, name, options));
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (Objects.requireNonNull(type) != BasicFileAttributes.class && type != PosixFileAttributes.class) {
            throw new UnsupportedOperationException(type + " not supported");
        }
        return type.cast(
                type == BasicFileAttributes.class
                        ? view(path, "basic", options).basic().readAttributes()
                        : view(path, "posix", options).readAttributes());
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) throws IOException {
        if (attributes.startsWith(USER)) {
            return userView(path, options).named(attributes.substring(USER.length()));
        }
        return view(path, viewOf(attributes), options).readAttributes().named(attributes);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) throws IOException {
        if (attribute.startsWith(USER)) {
            userView(path, options)
                    .write(
                            attribute.substring(USER.length()),
                            value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : (ByteBuffer) value);
        } else {
            view(path, viewOf(attribute), options).set(attribute, value);
        }
    }

    private static String viewOf(String attribute) {
        int colon = attribute.indexOf(':');
        return colon < 0 ? "basic" : attribute.substring(0, colon);
    }

    private UserAttributeView userView(Path path, LinkOption... options) {
        return new UserAttributeView(files, text(path), List.of(options).isEmpty());
    }

    private AttributeView view(Path path, String name, LinkOption... options) {
        return new AttributeView(files, text(path), List.of(options).isEmpty(), name);
    }

    // Paths.

    /** The empty path is the working directory. */
    private String text(Path path) {
        if (!path.getFileSystem().equals(FileSystems.getDefault())) {
            throw new ProviderMismatchException();
        }
        String text = path.toString();
        return text.isEmpty() ? "." : text;
    }

    private void checkInside(Path... paths) throws AccessDeniedException {
        for (Path path : paths) {
            files.overlay.checkInside(path.toString());
        }
    }
}
