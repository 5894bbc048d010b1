package dev.ariadne.sim.file;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.DiskFullException;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.CallStack;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The file state of one incarnation of a machine: its working directory, its open files, locks and mappings, and its
 * disk access.
 */
public final class SimFiles {
    static {
        // This package calls hooks. Before the installation, the application's class loader would load a second copy of
        // them.
        Agent.tryInstall();
    }

    /** The directory for temporary files. */
    public static final String TEMPORARY = "/tmp";

    private static final int NAME_MAX = 255;

    /** The modification time of all files that are not on the disk: one day before a run begins. */
    public static final long INSTALLED_MILLIS = 1_767_139_200_000L;

    final ProcessServices services;

    /** Whether the program may ignore permissions. */
    final boolean isRoot;

    final List<Opened> openFiles = new ArrayList<>();

    /** An open file, and the stack of the call that has opened it. */
    public record Opened(String path, CallStack stack) {}

    private final DiskAccess access;
    private final FileTree tree;
    private final Path workingDirectory;
    private final Draws names;

    final Overlay overlay;
    final FileActivities activities;
    private BiConsumer<String, String> onChange = (change, path) -> {};
    final FileLocks locks = new FileLocks();

    /** Each action ends the sharing of a file with the memory of a native program; see {@link PosixFile#share}. */
    final List<IoRun> nativeMappings = new ArrayList<>();

    final Mappings mappings = new Mappings(this);

    /**
     * Creates the file state for a disk that has been {@linkplain #prepare prepared}.
     *
     * @param workingDirectory the absolute path against which relative paths are resolved
     * @param names generates the names of temporary files
     * @param readableOutside selects the absolute paths that are real and readable, such as those of the JDK and the
     *     class path; these real files hide any files at the same paths on the disk
     */
    public SimFiles(
            SimDisk disk,
            DiskAccess access,
            String workingDirectory,
            Draws names,
            Predicate<Path> readableOutside,
            ProcessServices services,
            SystemFiles system,
            boolean isRoot) {
        this.isRoot = isRoot;
        this.services = services;
        this.access = access;
        this.workingDirectory = MachinePaths.of(workingDirectory);
        activities = new FileActivities(this.workingDirectory);
        this.names = names;
        overlay = new Overlay(this, disk, system, readableOutside);
        tree = isRoot
                ? disk.tree(workingDirectory)
                : disk.tree(workingDirectory).asOwner();
    }

    /** Passes the kind and the path of each change to a listener, whether or not the run is traced. */
    public void onChange(BiConsumer<String, String> listener) {
        onChange = listener;
    }

    void changed(String change, String path) {
        onChange.accept(change, path);
    }

    /** Lets the program read and change the files of a real folder, or of none if the folder is null. */
    public void overlay(@Nullable ProjectFolder folder) {
        overlay.setProject(folder);
    }

    /** Returns whether the program cannot see a real file at a path, even if that file exists. */
    public boolean hides(String path) {
        return overlay.hides(path);
    }

    /** Durably creates a directory and its parents in no simulated time. */
    public void provide(String directory) {
        overlay.install(absolute(directory).toString());
    }

    /** Records the file operations from now on. */
    public void recordTo(ActivityLog log) {
        activities.recordTo(log);
    }

    /** Records the real files that the process uses from now on. */
    public void recordRealFilesTo(@Nullable UsedFiles used) {
        overlay.recordTo(used);
    }

    /** Durably creates the standard directories of a machine, if they are missing. Call this while the disk is not attached. */
    public static void prepare(SimDisk disk, String workingDirectory) throws IOException {
        FileTree tree = disk.tree("/");
        createDurably(tree, MachinePaths.of(TEMPORARY), 01777);
        createDurably(tree, MachinePaths.of(workingDirectory), 0755);
    }

    static void createDurably(FileTree tree, Path directory, int permissions) throws IOException {
        for (Path path : parents(directory)) {
            try {
                tree.createDirectory(path.toString(), permissions);
                tree.open(String.valueOf(path.getParent()), 0).sync();
            } catch (FileAlreadyExistsException e) {
                // created by an earlier incarnation, or as the parent of another directory
            }
        }
    }

    /** Returns the ancestors of a path except the root, followed by the path itself. */
    private static List<Path> parents(Path path) {
        List<Path> all = new ArrayList<>();
        for (int count = 1; count <= path.getNameCount(); count++) {
            all.add(MachinePaths.of("/").resolve(path.subpath(0, count)));
        }
        return all;
    }

    /** Returns whether a path refers to a real file, which the program may read but not write. */
    public boolean isOutside(String path) {
        return overlay.isOutside(path);
    }

    /**
     * Returns a channel on a standard stream. If the sink is null, the channel is an empty input. Otherwise it is an output that
     * writes to the sink.
     */
    public FileChannel standardChannel(@Nullable OutputStream sink) {
        Content content =
                new DeviceContent(this, "standard stream", null, sink == null ? OutputStream.nullOutputStream() : sink);
        return new OpenFile(
                        content,
                        "",
                        new OpenMode(sink == null, sink != null, false, OpenMode.Sync.NONE, false, List.of()))
                .channel();
    }

    @SuppressWarnings("ReferenceEquality") // the stack identifies one opening of a path
    void closed(Opened file) {
        int index = openFiles.size() - 1;
        while (openFiles.get(index) != file) {
            index--;
        }
        openFiles.remove(index);
    }

    public List<Opened> openFiles() {
        return List.copyOf(openFiles);
    }

    /** Makes a simulated channel stay open when its thread is interrupted. */
    public static void ignoreInterrupts(Channel channel) {
        if (channel instanceof SimFileChannel simulated) {
            simulated.ignoreInterrupts();
        }
    }

    public WatchService newWatchService() {
        return new SimWatchService(this);
    }

    /** Implements {@code Path.register}. */
    public WatchKey register(
            Path path, WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier[] modifiers)
            throws IOException {
        if (Objects.requireNonNull(watcher) instanceof SimWatchService simulated) {
            return simulated.register(path, events, modifiers);
        }
        throw new ProviderMismatchException();
    }

    public List<FileStore> stores() {
        return List.of(
                new Store(this, Volume.DISK),
                new Store(this, Volume.DEVICES),
                new Store(this, Volume.PROC),
                new Store(this, Volume.SYS));
    }

    public UserPrincipalLookupService accounts() {
        return new Accounts();
    }

    /** Returns whether a path is a directory. This takes no simulated time. On the disk, a symbolic link at the end of the path is not followed. */
    public boolean peekIsDirectory(String path) {
        ExternalFile external = overlay.external(path);
        try {
            return external != null ? external.attributes().isDirectory() : tree.peek(path) == Kind.DIRECTORY;
        } catch (IOException e) {
            return false;
        }
    }

    /** Wraps the channel of a stream on a real file, so that it can be used together with simulated channels. */
    public FileChannel adopt(FileChannel real, String path) {
        return new OpenFile(new RealContent(this, path, real, false), path, OpenMode.READ).channel();
    }

    /** Returns the names in a directory. They are in ascending order unless the run varies it. */
    List<String> list(String path) throws IOException {
        ExternalFile external = overlay.external(path);
        if (external == null) {
            return lookUp(path, true, () -> {
                activities.record(Activity.Kind.READ, path);
                return tree.inListingOrder(path, tree.list(path));
            });
        }
        List<String> sorted = overlay.list(path, external);
        return external instanceof RealFile ? tree.inListingOrder(path, sorted) : sorted;
    }

    /** Like {@link #list}, for a reader that takes one name at a time. XFS also gives such a reader the entries that were appended meanwhile. */
    Iterable<String> stream(String path) throws IOException {
        List<String> first = list(path);
        Supplier<List<String>> current = tree.followNames(path);
        return Iterables.concat(first, () -> {
            List<String> added = new ArrayList<>(current.get());
            added.removeAll(ImmutableSet.copyOf(first));
            if (added.isEmpty() || !tree.variations().use(Variation.GROWING_LISTING)) {
                return Collections.emptyIterator();
            }
            tree.variations()
                    .recordExample(Variation.GROWING_LISTING, "the stream of " + path + " returned " + added.get(0));
            return added.iterator();
        });
    }

    // Methods that change directories. They must run inside a disk call.

    void createDirectory(String path, int permissions) throws IOException {
        tree.createDirectory(path, permissions);
        changed("mkdir", path);
        activities.record(Activity.Kind.CREATE, path);
    }

    void delete(String path) throws IOException {
        tree.delete(path);
        changed("delete", path);
        activities.record(Activity.Kind.DELETE, path);
    }

    void rename(String from, String to) throws IOException {
        tree.rename(from, to);
        changed("rename", from);
        activities.renamed(from, to);
    }

    DiskContent openOnDisk(String path, int permissions, Opening... how) throws IOException {
        if (!activities.isOn()) {
            return opened(tree.open(path, permissions, how), path, how);
        }
        Kind existing = tree.peek(path);
        List<Opening> options = List.of(how);
        if (options.contains(Opening.READ) && existing != Kind.DIRECTORY) {
            activities.record(Activity.Kind.READ, path);
        }
        DiskFile file = tree.open(path, permissions, how);
        activities.opened(file, path, existing == null);
        if (existing != null && options.contains(Opening.TRUNCATE)) {
            activities.record(Activity.Kind.TRUNCATE, file, 0, 0);
        }
        return opened(file, path, how);
    }

    private DiskContent opened(DiskFile file, String path, Opening... how) {
        if (Arrays.stream(how).anyMatch(option -> option == Opening.CREATE || option == Opening.TRUNCATE)) {
            changed("open", path);
        }
        return new DiskContent(this, file, path);
    }

    Path absolute(String path) {
        return workingDirectory.resolve(path).normalize();
    }

    // Two methods of Path that call the operating system without going through the provider.

    /** Implements {@code Path.toAbsolutePath}. */
    public Path toAbsolutePath(Path path) {
        return workingDirectory.resolve(path);
    }

    /** Implements {@code Path.toRealPath}. */
    public Path toRealPath(Path path, LinkOption... options) throws IOException {
        boolean follows = List.of(options).isEmpty();
        String text = path.toString().isEmpty() ? "." : path.toString();
        if (overlay.external(text, follows) != null) {
            attributes(text, follows);
            return follows ? MachinePaths.of(overlay.externalPath(text)) : absolute(text);
        }
        if (follows) {
            return MachinePaths.of(call(() -> tree.realPath(text)));
        }
        Path result = MachinePaths.of("/");
        for (Path name : toAbsolutePath(path)) {
            if (name.toString().equals("..")
                    && !result.endsWith("..")
                    && !attributes(result.toString(), false).isSymbolicLink()) {
                result = Objects.requireNonNullElse(result.getParent(), result);
            } else if (!name.toString().equals(".")) {
                result = result.resolve(name);
            }
        }
        attributes(result.toString(), false);
        return result;
    }

    // Methods for the rest of the package.

    FileTree tree() {
        return tree;
    }

    /** Runs a disk call and blocks the calling thread until it completes. */
    <T> T call(IoCall<T> call) throws IOException {
        try {
            return access.call(call);
        } catch (DiskFullException e) {
            throw new IOException("No space left on device", e);
        }
    }

    /** Like {@link #call}, for a call that needs an existing file or directory. */
    private <T> T lookUp(String path, boolean isDirectory, IoCall<T> call) throws IOException {
        try {
            return call(call);
        } catch (NoSuchFileException e) {
            services.notFound(absolute(path), isDirectory);
            throw e;
        }
    }

    /** Like {@link #call}, for a call without a result. */
    void run(IoRun call) throws IOException {
        call(() -> {
            call.run();
            return this;
        });
    }

    /** A disk operation without a result. */
    @FunctionalInterface
    interface IoRun {
        void run() throws IOException;
    }

    OpenFile open(String path, OpenMode mode, int permissions) throws IOException {
        if (mode.writable()) {
            overlay.makeChangeable(path);
        }
        ExternalFile external = overlay.external(path);
        // Syncing a directory must reach the files that the program has created in it.
        if (external != null && !overlay.isMaterialized(external)) {
            if (mode.writable()
                    && (external instanceof RealFile || !external.attributes().allows(2))) {
                throw new AccessDeniedException(path);
            }
            if (mode.opening().contains(Opening.NEW)) {
                throw new FileAlreadyExistsException(path);
            }
            return new OpenFile(external.open(), path, mode);
        }
        if (mode.writable()) {
            overlay.checkInside(path);
        }

        OpenFile open = lookUp(path, false, () -> {
            DiskContent file = openOnDisk(path, permissions, mode.flags());
            if (file.isDirectory() && mode.writable()) {
                throw new FileSystemException(path, null, "Is a directory");
            }
            return new OpenFile(file, path, mode);
        });
        if (mode.deletes() && tree.peek(path) != Kind.DIRECTORY) {
            new IoFiles(this).delete(path); // the JDK ignores a failure
        }
        return open;
    }

    SimAttributes attributes(String path, boolean follows) throws IOException {
        ExternalFile external = overlay.external(path, follows);
        if (external != null) {
            return external.attributes();
        }
        return new SimAttributes(this, Volume.DISK, lookUp(path, false, () -> {
            activities.examined(path);
            return tree.attributes(path, follows);
        }));
    }

    // Temporary files. The JDK would name them with randomness from the operating system.

    /** Creates a file with a name that depends on the seed. */
    public Path createTemporaryFile(Path directory, String prefix, String suffix) throws IOException {
        while (true) {
            Path path = directory.resolve(temporaryName(prefix, suffix));
            OpenMode.NEW.checkPermissions(path.toString());
            try {
                open(path.toString(), OpenMode.NEW, 0600).close();
                return path;
            } catch (FileAlreadyExistsException e) {
                // left by an earlier incarnation; try the next name
            }
        }
    }

    private String temporaryName(String prefix, String suffix) {
        String number = Long.toUnsignedString(names.nextLong());
        int room = NAME_MAX - number.length();
        int kept = Math.min(prefix.length(), Math.max(3, room - suffix.length()));
        return prefix.substring(0, kept) + number + suffix.substring(0, Math.min(suffix.length(), room - kept));
    }

    // Files that are mapped into memory.

    /** Makes a range of mapped memory durable. It has no effect on memory that is not a shared mapping of a simulated file. */
    public void force(long address, long length) throws IOException {
        mappings.force(address, length);
    }

    /** Makes a mapped buffer durable. Without the agent its address is unknown, so all mapped files are synced. */
    public void forced(MappedByteBuffer buffer) throws IOException {
        long address = services.address(buffer);
        if (address == 0) {
            mappings.forceAll();
        } else {
            mappings.force(address, buffer.capacity());
        }
    }

    /** Maps a range of a file as a {@code MemorySegment}. */
    public Object mapSegment(FileChannel channel, MapMode mode, long position, long size, Object arena)
            throws IOException {
        if (channel instanceof SimFileChannel simulated) {
            return simulated.mapSegment(mode, position, size, arena);
        }
        throw new UnsupportedOperationException();
    }

    /** Releases the mappings of a process that has ended. Data written to them remains in the page cache. */
    public void close() throws IOException {
        mappings.close();
        for (IoRun release : nativeMappings) {
            release.run();
        }
        nativeMappings.clear();
    }
}
