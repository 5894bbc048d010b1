package dev.ariadne.sim.hook.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies each real file before a test on a plain JVM first changes it, so that the parent process can undo the change. A simulated run cannot predict
 * the changes, because it hides most files outside the project, and ends at a call that is not simulated.
 *
 * <p>The backup has a folder for each file. In that folder, {@link #PATH} names the file, and {@link #BEFORE} is its copy unless the file is new. New
 * files and appends outside the project are not recorded, because other processes may share those caches and logs.
 */
public final class RealFileBackup {
    public static final String PATH = "path";
    public static final String BEFORE = "before";

    private static final Set<Path> SEEN = new HashSet<>();
    private static final Set<Path> CREATED = new HashSet<>();
    private static volatile @Nullable Scope scope;

    private record Scope(Path backup, Path project, List<Path> ignored) {}

    private RealFileBackup() {}

    /** @param ignored the files and folders whose changes are permanent */
    public static void start(Path backup, Path project, List<Path> ignored) {
        scope = new Scope(
                resolved(backup),
                resolved(project),
                Stream.concat(Stream.of(backup), ignored.stream())
                        .map(RealFileBackup::resolved)
                        .toList());
    }

    // Each file is a Path, a File or a String.

    /** Precedes a call that fails if the file exists. */
    public static void creates(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null && Files.notExists(path, NOFOLLOW_LINKS)) {
            save(path, true);
        }
    }

    public static void created(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null) {
            save(path, true);
        }
    }

    /** Devices, pipes and sockets have no content to save. */
    public static void deletes(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null && (Files.isRegularFile(path) || Files.isDirectory(path) || Files.isSymbolicLink(path))) {
            save(path, false);
        }
    }

    public static void replaces(Object file) throws IOException {
        deletes(file);
        creates(file);
    }

    /** Precedes a change of the content or the attributes, which follows links. */
    public static void changes(Object file) throws IOException {
        Path path = entryOf(file);
        if (path != null) {
            deletes(resolved(path));
        }
    }

    public static void writes(Object file, boolean appends) throws IOException {
        Scope current = scope;
        Path path = entryOf(file);
        if (!appends || (current != null && path != null && path.startsWith(current.project()))) {
            changes(file);
        }
        creates(file);
    }

    public static void opens(Object file, int randomAccessMode) throws IOException {
        if (randomAccessMode % 2 == 0) { // the lowest bit means read-only
            writes(file, false);
        }
    }

    public static void opens(Object file, Object options) throws IOException {
        Set<?> given = (Set<?>) options;
        boolean appends = given.contains(StandardOpenOption.APPEND);
        boolean isWrite = appends || given.contains(StandardOpenOption.WRITE);
        if (isWrite && given.contains(StandardOpenOption.CREATE_NEW)) {
            creates(file);
        } else if (given.contains(StandardOpenOption.DELETE_ON_CLOSE)) {
            replaces(file);
        } else if (isWrite) {
            writes(file, appends);
        }
    }

    public static void moves(Object source, Object target) throws IOException {
        deletes(source);
        replaces(target);
        Path from = entryOf(source);
        Path to = entryOf(target);
        if (from != null && to != null && Files.isDirectory(from, NOFOLLOW_LINKS)) {
            for (String name : Objects.requireNonNullElse(from.toFile().list(), new String[0])) {
                moves(from.resolve(name), to.resolve(name));
            }
        }
    }

    private static synchronized void save(Path path, boolean isAbsent) throws IOException {
        Scope current = scope;
        // Several JVMs and modules can add their coverage to one file of JaCoCo.
        if (current == null
                || SEEN.contains(path)
                || path.toString().endsWith(".exec")
                || current.ignored().stream().anyMatch(path::startsWith)) {
            return;
        }
        boolean isNew = isAbsent
                || Stream.iterate(path, Objects::nonNull, Path::getParent).anyMatch(CREATED::contains);
        if (!isNew || path.startsWith(current.project())) {
            try {
                record(current.backup(), path, isNew);
            } catch (IOException e) {
                if (isNew || !Files.notExists(path, NOFOLLOW_LINKS)) { // another process may have just deleted the file
                    throw new IOException("Ariadne cannot back up " + path + ", so the test must not change it", e);
                }
            }
        }
        SEEN.add(path);
        if (isNew) {
            CREATED.add(path);
        }
    }

    /** The path appears last and atomically, so that a killed JVM leaves no partial record. The record of an earlier JVM takes precedence. */
    private static void record(Path backup, Path path, boolean isNew) throws IOException {
        String name = path.toString();
        Path folder = backup.resolve(Integer.toHexString(name.hashCode()));
        while (Files.exists(folder)) {
            if (Files.exists(folder.resolve(PATH))
                    && Files.readString(folder.resolve(PATH)).equals(name)) {
                return;
            }
            folder = Path.of(folder + "+");
        }
        Files.createDirectories(folder);
        if (!isNew) {
            Files.copy(path, folder.resolve(BEFORE), StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
        }
        Files.move(
                Files.writeString(folder.resolve("unfinished"), name),
                folder.resolve(PATH),
                StandardCopyOption.ATOMIC_MOVE);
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
        return parent == null
                ? path
                : resolved(parent).resolve(path.getFileName()).normalize();
    }

    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return inResolvedParent(path.toAbsolutePath());
        }
    }
}
