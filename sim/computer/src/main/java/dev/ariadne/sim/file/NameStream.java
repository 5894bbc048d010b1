package dev.ariadne.sim.file;

import com.google.common.collect.AbstractIterator;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.ClosedDirectoryStreamException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of an open directory. Operations on relative paths still refer to the directory
 * after it has been moved.
 */
final class NameStream implements SecureDirectoryStream<Path> {
    private final FileSystemProvider provider;
    private final Path directory;
    private final Supplier<Optional<String>> movedTo;
    private final Iterable<Path> all;
    private final Filter<? super Path> filter;
    private boolean isTaken;
    private boolean closed;

    NameStream(
            FileSystemProvider provider,
            Path directory,
            Supplier<Optional<String>> movedTo,
            Iterable<Path> all,
            Filter<? super Path> filter) {
        this.provider = provider;
        this.directory = directory;
        this.movedTo = movedTo;
        this.all = all;
        this.filter = filter;
    }

    @Override
    public Iterator<Path> iterator() {
        if (closed) {
            throw new IllegalStateException("Directory stream is closed");
        }
        if (isTaken) {
            throw new IllegalStateException("Iterator already obtained");
        }
        isTaken = true;
        Iterator<Path> left = all.iterator();
        return new AbstractIterator<>() {
            @Override
            protected @Nullable Path computeNext() {
                while (!closed && left.hasNext()) {
                    Path next = left.next();
                    if (accepts(next)) {
                        return next;
                    }
                }
                return endOfData();
            }
        };
    }

    private boolean accepts(Path path) {
        try {
            return filter.accept(path);
        } catch (IOException e) {
            throw new DirectoryIteratorException(e);
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private Path location() {
        return movedTo.get().map(Path::of).orElse(directory);
    }

    private Path resolve(Path entry) {
        Path path = location().resolve(entry);
        if (closed) {
            throw new ClosedDirectoryStreamException();
        }
        return path;
    }

    @Override
    public SecureDirectoryStream<Path> newDirectoryStream(Path entry, LinkOption... options) throws IOException {
        Path path = resolve(entry);
        if (provider.readAttributes(path, BasicFileAttributes.class, options).isSymbolicLink()) {
            throw new NotDirectoryException(entry.toString());
        }
        return (SecureDirectoryStream<Path>) provider.newDirectoryStream(path, any -> true);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path entry, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return provider.newByteChannel(resolve(entry), options, attributes);
    }

    @Override
    public void deleteFile(Path entry) throws IOException {
        delete(entry, false);
    }

    @Override
    public void deleteDirectory(Path entry) throws IOException {
        delete(entry, true);
    }

    private void delete(Path entry, boolean isDirectory) throws IOException {
        Path path = resolve(entry);
        if (provider.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isDirectory()
                != isDirectory) {
            throw new FileSystemException(entry.toString(), null, isDirectory ? "Not a directory" : "Is a directory");
        }
        provider.delete(path);
    }

    @Override
    public void move(Path entry, SecureDirectoryStream<Path> target, Path name) throws IOException {
        if (!(Objects.requireNonNull(target) instanceof NameStream other)) {
            throw new ProviderMismatchException();
        }
        provider.move(resolve(entry), other.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(Class<V> type) {
        return provider.getFileAttributeView(location(), type);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path entry, Class<V> type, LinkOption... options) {
        return provider.getFileAttributeView(location().resolve(entry), type, options);
    }
}
