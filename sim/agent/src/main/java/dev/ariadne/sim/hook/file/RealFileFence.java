package dev.ariadne.sim.hook.file;

import java.nio.file.FileSystems;
import java.util.List;
import java.util.Set;
import java.util.Optional;
import java.util.function.Consumer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import java.nio.file.Path;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.InvalidPathException;
import java.nio.file.StandardOpenOption;
import java.io.FileNotFoundException;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
/**
 * Keeps the tests on a plain JVM from changing real files. They can change only the build folder, and the files that they have created. A simulated
 * run cannot predict all changes, because it hides most files outside the project, and ends at a call that is not simulated.
 */
public final class RealFileFence {
    /** The tests may change these paths and everything below them. */
    private static final NavigableSet<Path> OWN = new ConcurrentSkipListSet<>();

    private static volatile List<Path> disposable = List.of();
    private static volatile Consumer<Path> onCreated = path -> {};
    private static volatile Consumer<Path> onBlocked = path -> {};

    private RealFileFence() {}

    /**
     * @param outputs the files and folders in which all changes are allowed, and are not reported
     * @param inherited the files that the tests have created in earlier JVMs
     */
    public static void configure(List<Path> outputs, List<Path> inherited, Consumer<Path> created, Consumer<Path> blocked) {
        disposable = outputs.stream().map(RealFileFence::resolved).toList();
        OWN.addAll(inherited);
        onCreated = created;
        onBlocked = blocked;
    }

    // Each file is a Path, a File or a String.

    /** Precedes a call that fails if the file exists. */
    public static void creates(Object file) {
        Path path = entryOf(file);
        if (path != null && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            adopt(path);
        }
    }

    public static void created(Object file) {
        Optional.ofNullable(entryOf(file)).ifPresent(RealFileFence::adopt);
    }

    public static void deletes(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            check(path);
        }
    }

    public static void replaces(Object file) throws IOException {
        deletes(file);
        creates(file);
    }

    /** Precedes a change of the content or the attributes, which follows links. Devices and pipes are not restricted. */
    public static void changes(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null && (Files.isRegularFile(path) || Files.isDirectory(path))) {
            check(resolved(path));
        }
    }

    public static void writes(Object file) throws IOException {
        changes(file);
        creates(file);
    }

    public static void opens(Object file, int randomAccessMode) throws IOException {
        if (randomAccessMode % 2 == 0) { // the lowest bit means read-only
            writes(file);
        }
    }

    public static void opens(Object file, Object options) throws IOException {
        Set<?> given = (Set<?>) options;
        boolean isWrite = given.contains(StandardOpenOption.WRITE) || given.contains(StandardOpenOption.APPEND);
        if (isWrite && given.contains(StandardOpenOption.CREATE_NEW)) {
            creates(file);
        } else if (isWrite || given.contains(StandardOpenOption.DELETE_ON_CLOSE)) {
            writes(file);
        }
    }

    public static void moves(Object source, Object target) throws IOException {
        deletes(source);
        replaces(target);
        Path from = entryOf(source);
        Path to = entryOf(target);
        if (from != null && to != null && Files.isDirectory(from)) {
            OWN.tailSet(from).stream()
                    .filter(path -> path.startsWith(from))
                    .toList()
                    .forEach(path -> creates(to.resolve(from.relativize(path))));
        }
    }

    private static void adopt(Path path) {
        if (disposable.stream().noneMatch(path::startsWith) && OWN.add(path)) {
            onCreated.accept(path);
        }
    }

    private static void check(Path path) throws IOException {
        for (Path above = path; above != null; above = above.getParent()) {
            if (OWN.contains(above) || disposable.contains(above)) {
                return;
            }
        }
        onBlocked.accept(path);
        throw new FileNotFoundException("Ariadne does not let this test change the real file " + path);
    }

    /** Resolves the links in a file's parent. Returns null for another file system, and for an argument that the JDK will reject. */
    private static @Nullable Path entryOf(@Nullable Object file) {
        if (file == null || (file instanceof Path path && !path.getFileSystem().equals(FileSystems.getDefault()))) {
            return null;
        }
        try {
            return inResolvedParent(Path.of(file.toString()).toAbsolutePath());
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private static Path inResolvedParent(Path path) {
        Path parent = path.getParent();
        return parent == null ? path : resolved(parent).resolve(path.getFileName()).normalize();
    }

    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return inResolvedParent(path.toAbsolutePath());
        }
    }
}
