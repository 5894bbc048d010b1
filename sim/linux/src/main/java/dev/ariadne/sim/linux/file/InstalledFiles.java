package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import dev.ariadne.sim.linux.tracer.Tracer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real files that programs may read: the system's programs and libraries, and the installation of the first program. Their times, owners
 * and inode numbers are fixed, so that a run does not depend on when they were installed.
 */
final class InstalledFiles {
    /** The path at which programs find {@link Tracer#preloadedLibrary}. */
    static final String PRELOADED = "/usr/lib/libariadne-preload.so";

    private static final List<String> SYSTEM = List.of(
            "/usr",
            "/bin",
            "/sbin",
            "/lib",
            "/lib64",
            "/etc/alternatives",
            "/etc/ld.so.cache",
            "/etc/ssl/certs",
            "/etc/ssl/openssl.cnf");

    /** The real files that a file on the disk can replace. */
    private static final List<String> DEFAULTS = List.of("/etc/services", "/etc/protocols");

    /** A link to one of these paths leads to the machine's file, and never to the real one. */
    private static final List<String> OF_MACHINE = List.of("/dev", "/proc", "/sys", "/etc/localtime", "/etc/mtab");

    private final List<String> roots = new ArrayList<>(SYSTEM);
    private final Map<Object, Long> numbers = new HashMap<>();
    private final Set<RandomAccessFile> openFiles = new HashSet<>();
    private final Consumer<FileAccess> recorder;

    InstalledFiles(Path program, Consumer<FileAccess> recorder) throws IOException {
        this.recorder = recorder;
        for (Path file : List.of(program, program.toRealPath())) {
            Path folder = Objects.requireNonNull(file.getParent());
            boolean isInstallation = folder.getNameCount() > 1 && (folder.endsWith("bin") || folder.endsWith("sbin"));
            String root = String.valueOf(isInstallation ? folder.getParent() : file);
            if (!isWithinAny(root, roots)) {
                roots.add(root);
            }
        }
    }

    private static boolean isWithinAny(String path, List<String> directories) {
        return directories.stream().anyMatch(directory -> MountTable.isWithin(path, directory));
    }

    /** Returns the directories that must exist on the disk, because they lead to installed files. */
    List<String> parents() {
        return roots.stream().map(MountTable::parentOf).distinct().toList();
    }

    void mountIn(MountTable mounts) throws IOException {
        for (String root : roots) {
            Optional.ofNullable(find(root, Path.of(root))).ifPresent(mounts::mount);
        }
        for (String path : DEFAULTS) {
            Optional.ofNullable(find(path, Path.of(path))).ifPresent(mounts::mountDefault);
        }
        mounts.mount(Objects.requireNonNull(find(PRELOADED, Tracer.preloadedLibrary())));
    }

    /** Returns the inode that shows a real file at a path of the machine, or null if there is no such file. */
    private @Nullable RealInode find(String path, Path real) throws IOException {
        recorder.accept(new FileAccess(FileAccess.Kind.LOOKUP, real));
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(real, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isSymbolicLink() && !showsLink(path, real)) {
                return find(path, real.toRealPath());
            }
            // A real device or socket would let the program leave the simulation.
            return attributes.isOther() ? null : new RealInode(path, real, attributes);
        } catch (FileSystemException e) {
            return null;
        }
    }

    /**
     * Returns whether a real link appears as a link. Packages also link to their files in other places, such as {@code /etc}. Such a link would
     * dangle on the machine, so its target appears in its place.
     */
    private boolean showsLink(String path, Path real) throws IOException {
        String target =
                real.resolveSibling(Files.readSymbolicLink(real)).normalize().toString();
        return isWithinAny(target, OF_MACHINE) || (path.equals(real.toString()) && isWithinAny(target, roots));
    }

    static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private long numberOf(BasicFileAttributes attributes) {
        return numbers.computeIfAbsent(attributes.fileKey(), key -> numbers.size() + 1L);
    }

    /** An installed file, link or directory. */
    final class RealInode extends Inode {
        private final String path;
        private final Path real;
        private final int mode;
        private final long size;
        private final Map<String, Optional<Inode>> entries = new HashMap<>();

        private RealInode(String path, Path real, BasicFileAttributes attributes) {
            super(Volume.INSTALLED, numberOf(attributes), User.ROOT);
            this.path = path;
            this.real = real;
            if (attributes.isDirectory()) {
                mode = Stat.S_IFDIR | 0755;
            } else if (attributes.isSymbolicLink()) {
                mode = Stat.S_IFLNK | 0777;
            } else {
                mode = Stat.S_IFREG | (Files.isExecutable(real) ? 0755 : 0644);
            }
            size = attributes.isDirectory() ? Stat.BLOCK_BYTES : attributes.size();
        }

        @Override
        public int mode() {
            return mode;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public String path() {
            return path;
        }

        @Override
        public String target(int process) throws IOException {
            return Files.readSymbolicLink(real).toString();
        }

        @Override
        public @Nullable Inode lookUp(String name) throws IOException {
            Optional<Inode> entry = entries.get(name);
            if (entry == null) {
                try {
                    entry = Optional.ofNullable(find(pathOf(name), real.resolve(name)));
                } catch (InvalidPathException e) {
                    entry = Optional.empty(); // the JVM's encoding cannot express the name
                }
                entries.put(name, entry);
            }
            return entry.orElse(null);
        }

        @Override
        public List<String> list() throws IOException {
            recorder.accept(new FileAccess(FileAccess.Kind.READ, real));
            return namesIn(real);
        }

        @Override
        public Description open(int flags) throws IOException {
            Errno.EACCES.unless(Files.isReadable(real));
            return isDirectory() ? new Directory(this, flags, null) : new OpenFile(this, flags);
        }
    }

    private final class OpenFile extends RegularFile {
        private final Path real;
        private final RandomAccessFile content;

        OpenFile(RealInode inode, int flags) throws IOException {
            super(inode, flags);
            real = inode.real;
            recorder.accept(new FileAccess(FileAccess.Kind.READ, real));
            content = new RandomAccessFile(real.toFile(), "r");
            openFiles.add(content);
        }

        @Override
        public byte[] readAt(long from, int most) throws IOException {
            byte[] data = new byte[countAt(from, most)];
            content.seek(from);
            content.readFully(data);
            return data;
        }

        @Override
        public Path realFile() {
            return real;
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(content);
            content.close();
        }
    }

    /** Closes the files that programs have left open. */
    void close() {
        try {
            for (RandomAccessFile file : openFiles) {
                file.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
